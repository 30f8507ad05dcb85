// The Kind interface: everything the API server needs to know about a kind.
// Each kind is defined in its own file in this folder.
// Upstream: pkg/registry/<group>/<kind>/{strategy,storage}.go, plus the scheme
// registration in pkg/apis/<group> and the table output in pkg/printers.

import type { ApiObject, Time } from '../../../machinery/api/meta.ts';
import type { ComponentName } from '../../../machinery/contract/component.ts';
import type { Resource } from '../../../machinery/api/resource.ts';
import { addDefaults } from '../defaulting/index.ts';
import type { Defaulting } from '../defaulting/index.ts';
import type { Printer } from '../printing/index.ts';
import { addKind } from '../schema/index.ts';
import type { EtcdKey } from '../store/storage.ts';
import type { Validation } from '../validation/index.ts';
import type { Access } from './authorizer-interface.ts';

export type Subresource =
  | 'status' | 'binding' | 'ephemeralcontainers' | 'eviction' | 'exec'
  | 'portforward'
  | 'finalize' | 'log' | 'resize' | 'scale' | 'token';

/** How the scale subresource reads and writes an object. */
export interface Scaling {
  /** The path of the desired replica count, such as '.spec.replicas'. */
  readonly specReplicasPath: string;
  read(object: ApiObject): {
    /** The desired replica count, or undefined if the object does not set
     *  one. */
    readonly replicas: number | undefined;
    readonly current: number;
    readonly selector: string;
  };
  write(object: ApiObject, replicas: number): ApiObject;
}

/** Extra properties of a kind that a CustomResourceDefinition defines. */
export interface CustomKindInfo {
  readonly listKind: string;
  /** When the CRD became Established and the kind was first served. */
  readonly establishedAt?: Time | undefined;
  /** Whether the CRD is being deleted. */
  readonly isTerminating: boolean;
  readonly scaling?: Scaling | undefined;
}

export interface Kind<T extends ApiObject = ApiObject> {
  readonly resource: Resource<T>;
  /** The etcd key prefix of the kind's objects. It defaults to the plural name,
   *  as in '/registry/pods/'. */
  readonly prefix: EtcdKey;
  /** The definitions of the kind's object types (structs, as in Go), with the
   *  top-level type first. schema/schema.ts parses this notation. Types that
   *  several kinds share are defined in schema/. */
  readonly structs?: string;
  readonly defaulting?: Defaulting;
  readonly validation: Validation<T>;
  /** The kind's table output. The default shows the name and creation time. */
  readonly printer?: Printer<T>;

  readonly subresources: readonly Subresource[];
  /** Set if the kind is namespaced and its status has no defaults. */
  readonly hasPlainStatus?: true;
  /** Fields allowed in field selectors, besides metadata.name and
   *  metadata.namespace. */
  readonly selectableFields?: readonly string[];
  /** The field by which watchers are indexed, such as spec.nodeName for
   *  Pods. */
  readonly indexedField: string;
  /** The deprecation warning returned with requests for this kind. */
  readonly deprecation?: string;
  /** Returns warnings for a client that writes the object, in addition to the
   *  Pod template warnings. `old` is set on updates. */
  warningsOf?(object: T, old?: T): readonly string[];

  readonly custom?: CustomKindInfo;

  /** Computes the response to a create request. Only review kinds, which are
   *  never stored, define this. */
  answer?(object: T, access: Access): T;

  /** The name of the separate server, such as metrics-server, that handles all
   *  requests for this kind. */
  readonly server?: ComponentName;

  /** Initializes a new object, for example its status and generation. */
  prepareForCreate(object: T): T;
  /** Reverts the fields that an update of the main resource may not change, and
   *  increments the generation if needed. */
  prepareForUpdate(object: T, old: T): T;
  /** Like prepareForUpdate, for the status subresource. Absent if the kind has
   *  none. */
  prepareForStatusUpdate?(object: T, old: T): T;
  /** Like prepareForUpdate, for the finalize subresource of a Namespace. */
  prepareForFinalize?(object: T, old: T): T;

  /** Like prepareForUpdate, for subresources that change part of the spec, such
   *  as a Pod's `resize`. */
  prepareForPart?(object: T, old: T, part: string): T;

  /** Whether a PUT may create the object. */
  readonly allowsCreateOnUpdate?: boolean;
  /** Whether a PUT without a resourceVersion is refused. */
  readonly requiresVersion?: boolean;
  /** Set if the API server allocates cluster IPs and node ports for the
   *  kind. */
  readonly hasAddresses?: true;
  /** Convert between the requested API version and the storage version. */
  toStored?(object: ApiObject): ApiObject;
  fromStored?(object: ApiObject): ApiObject;

  /** Whether a DELETE answers with the object instead of a Status. */
  readonly returnsDeleted?: boolean;
  /** Set if the kind does not support deletecollection. */
  readonly isDeletedSingly?: true;
  /** Set if a DELETE without a propagation policy orphans the object's
   *  dependents. The value is the warning for the client, or '' for none. */
  readonly orphansByDefault?: string;
  /** Whether deletion propagation policies are ignored for this kind. */
  readonly ignoresOwners?: boolean;
  /** If set, objects expire after this many seconds. */
  readonly ttlSeconds?: number;
  /** Returns the reason an object may not be deleted, or undefined if it
   *  may. */
  refusesDeletion?(name: string): string | undefined;
  /** Returns the grace period for deleting an object. `asked` is the period
   *  that the client requested. */
  gracePeriodSeconds?(object: T, asked?: number): number;
  /** Whether kind-specific finalizers, such as a Namespace's spec.finalizers,
   *  block the object's removal. */
  isHeld?(object: T): boolean;
  /** Marks the object as terminating, for kinds that are deleted in two steps.
   *  Once the object's finalizers are gone, a second DELETE removes the
   *  object. */
  terminating?(object: T, now: string): T;
  /** Deleting an object also deletes the object of this resource type that has
   *  the same name. For example, a Service's Endpoints go with the Service. */
  readonly takesAlong?: Resource;
}

type Given<T extends ApiObject> =
  Pick<Kind<T>, 'resource'> & Partial<Kind<T>>;

const PLAIN = {
  validation: {},
  subresources: [],
  indexedField: 'metadata.name',
  prepareForCreate: <T>(object: T): T => object,
  prepareForUpdate: <T>(object: T): T => object,
} as const;

/** Completes a kind's definition with default properties. Also adds the kind's
 *  object types and field defaults to the global registries. */
export function defineKind<T extends ApiObject>(given: Given<T>): Kind<T> {
  const { resource, structs, defaulting } = given;
  if (structs !== undefined) addKind(resource, structs);
  if (defaulting !== undefined) addDefaults(defaulting);
  return { ...PLAIN, prefix: `/registry/${resource.resource}/`, ...given };
}
