// The type information of a custom resource. Built-in kinds have type
// definitions in the code, but a custom resource is decoded and defaulted from
// the schema in its CRD.
// Upstream: apiextensions-apiserver's schemaCoercingDecoder and
// unstructuredDefaulter.

import type { JSONSchemaProps }
  from '../../../machinery/api/apiextensionsv1.ts';
import type { ApiObject } from '../../../machinery/api/meta.ts';
import type { Resource } from '../../../machinery/api/resource.ts';

export interface CustomType {
  readonly schema: JSONSchemaProps;
  /** Returns the object without the fields that its schema does not declare,
   *  and appends their paths to `unknown`. Metadata is left untouched. */
  pruned(object: object, unknown: string[]): object;
  /** Returns the object with the schema's defaults applied. */
  filled(object: ApiObject): ApiObject;
}

/** A resource that is defined by a CustomResourceDefinition. */
export interface CustomResource extends Resource {
  readonly isCustom: true;
  readonly type: CustomType;
}

export function customTypeOf(resource: Resource): CustomType | undefined {
  return (resource as Partial<CustomResource>).type;
}
