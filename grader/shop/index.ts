// Door of the ferry shop, where a component goes on duty once its
// exercise is passed.

export { DEEDS } from './deeds.ts';
export type { Deed } from '../exercise/shop-actions.ts';
export { playShop, ShopError, spanOf } from './play.ts';
export type { Done, ShopPlayed } from './play.ts';
export { shopSchema, shopText } from '../exercise/shop-spec.ts';
export type { Blank, ShopSpec } from '../exercise/shop-spec.ts';
