// Describes how server-side apply merges each type: field by field, item by
// item, or atomically.
// Upstream: x-kubernetes-list-type, -list-map-keys and -map-type in the
// published API. Most lists merge as they do in a strategic merge patch, which
// the schema already describes. This file lists the exceptions.

import { customTypeOf, rootOf, structOf } from '../schema/index.ts';
import type { Struct, Type } from '../schema/index.ts';
import type { Resource } from '../../../machinery/api/resource.ts';
import { isRecord } from '../validation/decode.ts';
import { customShape } from './crd-merge-schema.ts';
import type { FieldSet, Step } from './field-set.ts';

/** The server-side apply merge rules for a value. Undefined means that the
 *  value's type is unknown. In that case, maps are merged and lists are
 *  replaced. */
export type Shape = Known | undefined;

interface Known {
  readonly type: Type;
  readonly struct?: Struct | undefined;
  /** Whether the value is owned and replaced as a whole. */
  readonly isAtomic: boolean;
  /** The fields that identify a list's items. Empty for a set of scalar
   *  values. */
  readonly keys?: readonly string[] | undefined;
  /** For a custom resource, returns the shape of a field or list item, or null
   *  if there is no such field. */
  readonly below?: (name: string) => Shape | null;
}

/** The object types, map fields and list fields that server-side apply replaces
 *  as a whole. */
const ATOMIC = new Set(('ConfigMapKeySelector EndpointAddress EndpointPort '
  + 'FileKeySelector JobStatus.conditions LabelSelector LocalObjectReference '
  + 'NodeSelector NodeSelectorTerm ObjectFieldSelector ObjectReference '
  + 'OwnerReference ResourceFieldSelector RoleRef ScopeSelector '
  + 'SecretKeySelector SecretReference ServiceBackendPort SliceEndpointPort '
  + 'TopologySelectorTerm TypedLocalObjectReference PodSpec.nodeSelector '
  + 'PodStatus.hostIPs ReplicationControllerSpec.selector '
  + 'Scheduling.nodeSelector ServiceSpec.selector')
  .split(' '));
/** Fields that are merged even though their type is atomic. */
const GRANULAR = new Set(['PersistentVolumeSpec.claimRef']);

/** The fields that identify a list's items. Entries are keyed by the type name
 *  of the items, or by the list's `Type.field`. */
const KEYS: Readonly<Record<string, readonly string[]>> = {
  ContainerPort: ['containerPort', 'protocol'],
  ResourceClaim: ['name'],
  ResourceHealth: ['resourceID'],
  ServicePort: ['port', 'protocol'],
  TopologySpreadConstraint: ['topologyKey', 'whenUnsatisfiable'],
  'ContainerRestartRuleOnExitCodes.values': [],
  'Endpoint.addresses': [],
  'NodeAllocatableResourceClaimStatus.containers': [],
  'PodFailurePolicyOnExitCodesRequirement.values': [],
  'UncountedTerminatedPods.failed': [],
  'UncountedTerminatedPods.succeeded': [],
};

/** The default value of each list map key that an item may omit. */
const KEY_DEFAULTS: Readonly<Record<string, unknown>> = { protocol: 'TCP' };

export function shapeOfRoot(resource: Resource): Shape {
  const custom = customTypeOf(resource);
  if (custom !== undefined) {
    const text = shapeOf({ kind: 'scalar', name: 'string', isText: true });
    return customShape(custom.schema, {
      apiVersion: text, kind: text,
      metadata: shapeOf({ kind: 'struct', name: 'ObjectMeta' }),
    });
  }
  const struct = rootOf(resource);
  return struct && {
    type: { kind: 'struct', name: struct.name }, struct, isAtomic: false,
  };
}

/** Returns the merge rules for a map value or an object's field. Returns null
 *  if the object's type has no such field. */
export function shapeAt(shape: Shape, name: string): Shape | null {
  if (shape === undefined) return undefined;
  const { struct, type, below } = shape;
  if (below !== undefined) return below(name);
  if (struct === undefined) return shapeOf((type as { of: Type }).of);
  const field = struct.fields.get(name);
  if (field === undefined) return null;
  const keys = field.isMerged && field.mergeKey !== ''
    ? [field.mergeKey] : field.isMerged ? [] : undefined;
  return shapeOf(field.type, `${struct.name}.${name}`, keys);
}

export function shapeOfItems(shape: Shape): Shape {
  return shape?.below?.('') ?? (shape
    && shapeOf((shape.type as { of: Type }).of));
}

function shapeOf(
  type: Type,
  place = '',
  merged?: readonly string[],
): Shape {
  if (type.kind === 'scalar') {
    return type.name === 'any' ? undefined : { type, isAtomic: false };
  }
  if (type.kind === 'struct') {
    const { name } = type;
    const isAtomic = ATOMIC.has(name) && !GRANULAR.has(place);
    return { type, struct: structOf(name), isAtomic };
  }
  if (type.kind === 'map') return { type, isAtomic: ATOMIC.has(place) };
  const keys = ATOMIC.has(place) ? undefined
    : KEYS[place] ?? KEYS[(type.of as { name?: string }).name ?? ''] ?? merged;
  return { type, keys, isAtomic: keys === undefined };
}

/** Whether the value is atomic, that is, owned and replaced as a whole. */
export function isOne(value: unknown, shape: Shape): boolean {
  return shape === undefined ? Array.isArray(value) : shape.isAtomic;
}

/** Whether the value is a scalar, null or empty, and so has no parts that could
 *  be owned separately. */
export function isPlain(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return true;
  for (const _ in value) return false;
  return true;
}

/** Returns the merge rules for the field or list item that `step` selects. */
export function shapeBelow(shape: Shape, step: Step): Shape {
  if (!step.startsWith('f:')) return shapeOfItems(shape);
  return shapeAt(shape, step.slice(2)) ?? undefined;
}

/** Returns the path step that identifies a list item, or undefined if the item
 *  lacks its keys. */
export function stepTo(
  { keys = [] }: Pick<Known, 'keys'>,
  item: unknown,
): Step | undefined {
  if (keys.length === 0) {
    const isValue = typeof item !== 'object' && item !== undefined;
    return isValue ? `v:${JSON.stringify(item)}` : undefined;
  }
  if (!isRecord(item)) return undefined;
  const found = keys.map((key) => [key, item[key] ?? KEY_DEFAULTS[key]])
    .filter(([, value]) => value !== undefined);
  return found.length === 0
    ? undefined : `k:${JSON.stringify(Object.fromEntries(found))}`;
}

/** Extends a field set with the parent fields of its members. Only fields
 *  declared in the schema are added, not map keys or list items. */
export function withNamed(set: FieldSet, shape: Shape): FieldSet {
  const result: FieldSet = {};
  for (const step in set) {
    if (step === '.') {
      result[step] = {};
      continue;
    }
    const inner = withNamed(set[step]!, shapeBelow(shape, step));
    const isNamed = shape?.struct?.fields.has(step.slice(2)) === true;
    result[step] = isNamed ? { '.': {}, ...inner } : inner;
  }
  return result;
}
