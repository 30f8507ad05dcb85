// The types of the API as data.
// Upstream: staging/src/k8s.io/api. Same fields, order and patch tags.

export { customTypeOf } from './custom-resource-type.ts';
export type { CustomResource, CustomType } from './custom-resource-type.ts';
export {
  addKind, rootNameOf, rootOf, structNames, structOf,
} from './schema.ts';
export type { Field, Struct, Type } from './schema.ts';
export { ordered } from './ordered.ts';
