// The types of CustomResourceDefinitions.
// Upstream: apiextensions-apiserver/pkg/apis/apiextensions/v1/types.go. Same
// fields, spelling and order.

import type { JSONSchemaProps } from './json-schema.ts';
import { defineResource } from './kind.ts';
import type { ApiObject, ConditionStatus, Time } from './meta.ts';

export interface CustomResourceDefinition extends ApiObject {
  readonly spec: CustomResourceDefinitionSpec;
  readonly status: CustomResourceDefinitionStatus;
}

export interface CustomResourceDefinitionSpec {
  readonly group: string;
  readonly names: CustomResourceDefinitionNames;
  readonly scope: 'Namespaced' | 'Cluster';
  readonly versions: readonly CustomResourceDefinitionVersion[];
  readonly conversion?: CustomResourceConversion;
  readonly preserveUnknownFields?: boolean;
}

export interface CustomResourceDefinitionNames {
  readonly plural: string;
  readonly singular?: string;
  readonly shortNames?: readonly string[];
  readonly kind: string;
  readonly listKind?: string;
  readonly categories?: readonly string[];
}

export interface CustomResourceDefinitionVersion {
  readonly name: string;
  readonly served: boolean;
  /** Whether objects are stored in this version. True for exactly one
   *  version. */
  readonly storage: boolean;
  readonly deprecated?: boolean;
  readonly deprecationWarning?: string;
  readonly schema?: { readonly openAPIV3Schema?: JSONSchemaProps };
  readonly subresources?: CustomResourceSubresources;
  readonly additionalPrinterColumns?:
    readonly CustomResourceColumnDefinition[];
  readonly selectableFields?: readonly { readonly jsonPath: string }[];
}

export interface CustomResourceSubresources {
  readonly status?: object;
  readonly scale?: CustomResourceSubresourceScale;
}

/** The JSON paths of the custom resource's fields that back its scale
 *  subresource. */
export interface CustomResourceSubresourceScale {
  readonly specReplicasPath: string;
  readonly statusReplicasPath: string;
  readonly labelSelectorPath?: string;
}

export interface CustomResourceColumnDefinition {
  readonly name: string;
  readonly type: string;
  readonly format?: string;
  readonly description?: string;
  readonly priority?: number;
  readonly jsonPath: string;
}

export interface CustomResourceConversion {
  readonly strategy: string;
  readonly webhook?: {
    readonly clientConfig?: object;
    readonly conversionReviewVersions: readonly string[];
  };
}

export interface CustomResourceDefinitionStatus {
  /** Null until the first condition is set. */
  readonly conditions: readonly CustomResourceDefinitionCondition[] | null;
  readonly acceptedNames: CustomResourceDefinitionNames;
  /** All versions in which objects may have been stored. */
  readonly storedVersions: readonly string[];
  readonly observedGeneration?: number;
}

export interface CustomResourceDefinitionCondition {
  readonly type: string;
  readonly status: ConditionStatus;
  readonly lastTransitionTime?: Time;
  readonly reason?: string;
  readonly message?: string;
  readonly observedGeneration?: number;
}

/** CustomResourceDefinitions, which add kinds to a cluster. */
export const customresourcedefinitions =
  defineResource<CustomResourceDefinition>(
    'apiextensions.k8s.io/v1', 'CustomResourceDefinition',
    {
      shortNames: ['crd', 'crds'], namespaced: false,
      categories: ['api-extensions'],
    },
  );
