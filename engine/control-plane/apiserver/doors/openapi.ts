// Serves the OpenAPI v3 schemas of the API, which `kubectl explain` reads.
// Upstream: apiserver/pkg/server/routes/openapi.go and kube-openapi. The URLs,
// type names and format match upstream's. Descriptions are omitted, and each
// path entry only identifies the kind that it serves.

import { apiVersionOf } from '../../../machinery/api/resource.ts';
import type { Kind } from '../kinds/kind.ts';
import type { Kinds } from '../kinds/kinds.ts';
import { customTypeOf, rootOf, structOf } from '../schema/index.ts';
import type { CustomType, Field, Struct, Type } from '../schema/index.ts';

const ROOT = '/openapi/v3';
const REFERENCE = '#/components/schemas/';

/** Returns the response body for a path under /openapi/v3, or undefined for an
 *  unknown path. */
export function openApi(kinds: Kinds, path: string): object | undefined {
  if (path !== ROOT && !path.startsWith(`${ROOT}/`)) return undefined;
  const documents = new Map<string, Kind[]>();
  for (const kind of kinds.all) {
    const name = apiPath(kind);
    documents.set(name, [...documents.get(name) ?? [], kind]);
  }
  if (path === ROOT) {
    return { paths: Object.fromEntries([...documents.keys()].map((name) =>
      [name, { serverRelativeURL: `${ROOT}/${name}` }])) };
  }
  const found = documents.get(path.slice(ROOT.length + 1));
  return found && document(found, kinds);
}

/** Returns the path of a kind's group version, such as 'api/v1' or
 *  'apis/apps/v1'. */
function apiPath({ resource }: Kind): string {
  return `${resource.group === '' ? 'api' : 'apis'}/${apiVersionOf(resource)}`;
}

function document(kinds: readonly Kind[], { all }: Kinds): object {
  const roots = new Map(all.flatMap(({ resource }) => {
    const root = rootOf(resource);
    return root === undefined ? [] : [[root.name, root] as const];
  }));
  const structs = (name: string): Struct => roots.get(name) ?? structOf(name)!;
  const schemas: Record<string, object> = {};
  const paths: Record<string, object> = {};
  for (const kind of kinds) {
    const { resource } = kind;
    const { group, version } = resource;
    const type = { group, version, kind: resource.kind };
    const space = resource.namespaced ? '/namespaces/{namespace}' : '';
    paths[`/${apiPath(kind)}${space}/${resource.resource}`] = {
      get: { 'x-kubernetes-group-version-kind': type },
    };
    const root = rootOf(resource);
    const custom = customTypeOf(resource);
    if (custom !== undefined) {
      addSchemas(schemas, structOf('ObjectMeta')!, structs);
      schemas[resource.kind] = customSchema(custom, type);
    }
    if (root === undefined) continue;
    addSchemas(schemas, root, structs);
    schemas[root.name] = {
      ...schemas[root.name], 'x-kubernetes-group-version-kind': [type],
    };
  }
  return {
    openapi: '3.0.0', info: { title: 'Kubernetes', version: 'v1.36.2' },
    paths, components: { schemas },
  };
}

/** Returns a custom resource's full schema, with apiVersion, kind and metadata
 *  added. */
function customSchema({ schema }: CustomType, type: object): object {
  const text = { type: 'string' };
  return {
    ...schema,
    properties: {
      apiVersion: text, kind: text,
      metadata: { $ref: `${REFERENCE}ObjectMeta` }, ...schema.properties,
    },
    'x-kubernetes-group-version-kind': [type],
  };
}

/** Adds the schema of an API object type (a struct, as in Go) and of every type
 *  nested in it. */
function addSchemas(
  schemas: Record<string, object>,
  { name, list }: Struct,
  structs: (name: string) => Struct,
): void {
  if (Object.hasOwn(schemas, name)) return;
  const required = list.filter((field) => isRequired(name, field))
    .map((field) => field.name);
  schemas[name] = {
    type: 'object',
    properties: Object.fromEntries(list.map((field) =>
      [field.name, schemaOf(field.type)])),
    ...(required.length > 0 && { required }),
  };
  for (const { type } of list) {
    const inner = innermost(type);
    if (inner.kind !== 'struct') continue;
    addSchemas(schemas, structs(inner.name), structs);
  }
}

function innermost(type: Type): Type {
  return type.kind === 'list' || type.kind === 'map'
    ? innermost(type.of) : type;
}

/** By default, a field is required if it is always serialized and its value is
 *  not a nested object. REQUIRED and OPTIONAL list the exceptions. */
const REQUIRED = new Set(`
ContainerRestartRule.action ContainerRestartRuleOnExitCodes.operator
CronJob.spec CronJobSpec.jobTemplate DaemonSetSpec.template
DeploymentSpec.template Condition.lastTransitionTime
Event.involvedObject ImageVolumeStatus.imageRef JobSpec.template
PersistentVolumeClaimTemplate.spec PodCertificateProjection.keyType
PodCertificateProjection.signerName PreferredSchedulingTerm.preference
StatefulSetSpec.template WeightedPodAffinityTerm.podAffinityTerm
`.split(/\s/));
const OPTIONAL = new Set(`
ContainerImage.names ControllerRevision.data EndpointSlice.endpoints
EndpointSlice.ports Event.reportingComponent Event.reportingInstance
GRPCAction.service NodeRuntimeHandler.name PodDisruptionBudgetStatus.
PodFailurePolicyOnPodConditionsPattern.status ProjectedVolumeSource.sources
ResourceFieldSelector.divisor ServicePort.targetPort StatefulSetOrdinals.start
StatefulSetSpec.serviceName StatefulSetStatus.availableReplicas
TypedLocalObjectReference.apiGroup TypedObjectReference.apiGroup
`.split(/\s/));

function isRequired(of: string, field: Field): boolean {
  const { name, type, isAlwaysWritten, isPointer } = field;
  if (REQUIRED.has(`${of}.${name}`)) return true;
  if (OPTIONAL.has(`${of}.${name}`) || OPTIONAL.has(`${of}.`)) return false;
  const isTime = type.kind === 'scalar' && /time$/i.test(type.name);
  return isAlwaysWritten && !isTime && (type.kind !== 'struct' || isPointer);
}

const SCALARS: Readonly<Record<string, object>> = {
  bool: { type: 'boolean' },
  int32: { type: 'integer', format: 'int32' },
  int64: { type: 'integer', format: 'int64' },
  float64: { type: 'number', format: 'double' },
  bytes: { type: 'string', format: 'byte' },
  time: { type: 'string', format: 'date-time' },
  microTime: { type: 'string', format: 'date-time' },
  quantity: { $ref: `${REFERENCE}Quantity` },
  intOrString: { $ref: `${REFERENCE}IntOrString` },
  any: { type: 'object' },
};

function schemaOf(type: Type): object {
  switch (type.kind) {
    case 'list': return { type: 'array', items: schemaOf(type.of) };
    case 'map':
      return { type: 'object', additionalProperties: schemaOf(type.of) };
    case 'struct': return { $ref: `${REFERENCE}${type.name}` };
    case 'scalar': return SCALARS[type.name] ?? { type: 'string' };
  }
}
