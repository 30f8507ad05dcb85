// The names of the actions that a component can perform in the ferry shop demo
// (the keys of DEEDS). They are repeated here so that the exercise schema can
// check them without importing the engine, which would slow down the site's
// build.

export const DEED_NAMES = [
  'creates', 'places', 'prepares', 'opens', 'closes', 'restarts', 'removes',
  'evicts', 'replaces', 'notices', 'gives-up', 'counts', 'shares',
] as const;

export type ShopAction = (typeof DEED_NAMES)[number];
