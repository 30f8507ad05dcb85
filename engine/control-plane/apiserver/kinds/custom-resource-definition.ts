// The CustomResourceDefinition kind, which adds new kinds to a cluster. See
// verbs/crd-controller.ts for how the API server starts serving them.
// Upstream: apiextensions-apiserver/pkg/registry/customresourcedefinition and
// pkg/apis/apiextensions/{v1,validation}. The behavior matches upstream's for
// the fields that are simulated. A schema in additionalProperties is stored
// exactly as sent.

import type * as apiextensionsv1
  from '../../../machinery/api/apiextensionsv1.ts';
import { customresourcedefinitions } from '../../../machinery/api/resource.ts';
import { change, fill } from '../defaulting/index.ts';
import { columns } from '../printing/index.ts';
import { hasRules } from '../json-schema/cel-rules.ts';
import { checkDefinition, checkDefinitionUpdate } from './crd-validation.ts';
import { defineKind } from './kind.ts';
import { countSpec, firstGeneration, keepSpec } from './update-strategy.ts';

type Definition = apiextensionsv1.CustomResourceDefinition;
type Condition = apiextensionsv1.CustomResourceDefinitionCondition;

/** The finalizer that keeps a CRD until all its custom resources are
 *  deleted. */
export const CLEANUP = 'customresourcecleanup.apiextensions.k8s.io';

export const customResourceDefinition = defineKind<Definition>({
  resource: customresourcedefinitions,
  prefix: '/registry/apiextensions.k8s.io/customresourcedefinitions/',
  structs: `
CustomResourceDefinition: metadata !ObjectMeta,
  spec !CustomResourceDefinitionSpec, status !CustomResourceDefinitionStatus
CustomResourceDefinitionSpec: group !string,
  names !CustomResourceDefinitionNames, scope !ResourceScope,
  versions ![]CustomResourceDefinitionVersion,
  conversion *CustomResourceConversion, preserveUnknownFields bool
CustomResourceDefinitionNames: plural !string, singular string,
  shortNames []string, kind !string, listKind string, categories []string
CustomResourceDefinitionVersion: name !string, served !bool, storage !bool,
  deprecated bool, deprecationWarning *string, schema *CustomResourceValidation,
  subresources *CustomResourceSubresources,
  additionalPrinterColumns []CustomResourceColumnDefinition,
  selectableFields []SelectableField
CustomResourceValidation: openAPIV3Schema *JSONSchemaProps
CustomResourceSubresources: status *any, scale *CustomResourceSubresourceScale
CustomResourceSubresourceScale: specReplicasPath !string,
  statusReplicasPath !string, labelSelectorPath *string
CustomResourceColumnDefinition: name !string, type !string, format string,
  description string, priority int32, jsonPath !string
SelectableField: jsonPath !string
CustomResourceConversion: strategy !ConversionStrategyType,
  webhook *WebhookConversion
WebhookConversion: clientConfig *any, conversionReviewVersions ![]string
CustomResourceDefinitionStatus:
  conditions ![]CustomResourceDefinitionCondition,
  acceptedNames !CustomResourceDefinitionNames, storedVersions ![]string,
  observedGeneration int64
CustomResourceDefinitionCondition: type !string, status !ConditionStatus,
  lastTransitionTime *time, reason string, message string,
  observedGeneration int64
JSONSchemaProps: id string, $schema string, $ref *string, description string,
  type string, format string, title string, default *any, maximum *float64,
  exclusiveMaximum bool, minimum *float64, exclusiveMinimum bool,
  maxLength *int64, minLength *int64, pattern string, maxItems *int64,
  minItems *int64, uniqueItems bool, multipleOf *float64, enum []any,
  maxProperties *int64, minProperties *int64, required []string,
  items *JSONSchemaProps, allOf []JSONSchemaProps, oneOf []JSONSchemaProps,
  anyOf []JSONSchemaProps, not *JSONSchemaProps, properties {}JSONSchemaProps,
  additionalProperties *any, patternProperties *any, dependencies *any,
  additionalItems *any, definitions *any, externalDocs *any, example *any,
  nullable bool, x-kubernetes-preserve-unknown-fields *bool,
  x-kubernetes-embedded-resource bool, x-kubernetes-int-or-string bool,
  x-kubernetes-list-map-keys []string, x-kubernetes-list-type *string,
  x-kubernetes-map-type *string,
  x-kubernetes-validations []ValidationRule@rule
ValidationRule: rule !string, message string, messageExpression string,
  reason *string, fieldPath string, optionalOldSelf *bool
`,
  defaulting: { finishes: { CustomResourceDefinitionSpec: finishSpec } },
  validation: { body: checkDefinition, update: checkDefinitionUpdate },
  printer: {
    columns: columns('Name', 'Created At'),
    cells: ({ metadata }) => [metadata.name, metadata.creationTimestamp],
  },
  subresources: ['status'],
  warningsOf: uncheckedRules,
  requiresVersion: true,
  prepareForCreate: (object) => firstGeneration(withStored({
    ...object,
    status: {
      conditions: null, acceptedNames: { plural: '', kind: '' },
      storedVersions: [],
    },
  })),
  prepareForUpdate: (object, old) =>
    countSpec(withStored({ ...object, status: old.status }), old),
  prepareForStatusUpdate: keepSpec,
  terminating: (object, now) => ({
    ...withCondition(object, now, {
      type: 'Terminating', status: 'True', reason: 'InstanceDeletionPending',
      message: 'CustomResourceDefinition marked for deletion; CustomResource '
        + 'deletion will begin soon',
    }),
    metadata: {
      ...object.metadata,
      deletionTimestamp: now,
      finalizers: [...new Set([...object.metadata.finalizers ?? [], CLEANUP])],
    },
  }),
});

/** Returns a warning for each version with CEL rules, which are not evaluated
 *  here. */
function uncheckedRules({ spec }: Definition): readonly string[] {
  return (spec.versions ?? []).flatMap(({ name, schema }) =>
    (hasRules(schema?.openAPIV3Schema ?? {}) ? [`spec.versions[${name}]: `
      + 'x-kubernetes-validations are kept, and not checked here'] : []));
}

function finishSpec(
  spec: apiextensionsv1.CustomResourceDefinitionSpec,
): apiextensionsv1.CustomResourceDefinitionSpec {
  const { kind } = spec.names;
  const names = kind === '' ? spec.names
    : fill('CustomResourceDefinitionNames', spec.names, {
      singular: kind.toLowerCase(), listKind: `${kind}List`,
    });
  return fill('CustomResourceDefinitionSpec',
    change('CustomResourceDefinitionSpec', spec, { names }),
    { conversion: { strategy: 'None' } });
}

/** Adds the current storage version to status.storedVersions. */
function withStored(object: Definition): Definition {
  const { spec, status } = object;
  const { name } = spec.versions?.find(({ storage }) => storage) ?? {};
  const { storedVersions } = status;
  if (name === undefined || storedVersions.includes(name)) return object;
  return {
    ...object,
    status: { ...status, storedVersions: [...storedVersions, name] },
  };
}

/** Sets a condition on a CRD. Its lastTransitionTime changes only if its status
 *  does. */
export function withCondition(
  object: Definition,
  now: string,
  { type, status, reason, message }: Condition,
): Definition {
  const conditions = object.status.conditions ?? [];
  const old = conditions.find((each) => each.type === type);
  const lastTransitionTime =
    old?.status === status ? old.lastTransitionTime ?? now : now;
  const next = { type, status, lastTransitionTime, reason, message };
  return {
    ...object,
    status: {
      ...object.status,
      conditions: old === undefined ? [...conditions, next as Condition]
        : conditions.map((each) => (each === old ? next as Condition : each)),
    },
  };
}

export function hasCondition({ status }: Definition, type: string): boolean {
  return (status.conditions ?? []).some((condition) =>
    condition.type === type && condition.status === 'True');
}
