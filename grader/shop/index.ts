// The ferry shop demo, which shows a learner's component at work once the
// learner has passed its exercise.

export { DEEDS } from './detect-actions.ts';
export type { ShopAction } from '../exercise/shop-actions.ts';
export { playShop, ShopError, spanOf } from './run-demo.ts';
export type { Done, ShopPlayed } from './run-demo.ts';
export { shopSchema, shopText } from '../exercise/shop-spec.ts';
export type { Blank, ShopSpec } from '../exercise/shop-spec.ts';
