// The types of apiextensions.k8s.io/v1. Import them as a namespace, as in Go:
// `import type * as apiextensionsv1 from '…/api/apiextensionsv1.ts'`.

export * from './custom-resource-definition.ts';
export type * from './json-schema.ts';
