// What the API server has to know of a kind. Each kind is a file beside this
// one, and a line in index.ts or further.ts serves it.
// Upstream: pkg/registry/<group>/<kind>/{strategy,storage}.go, with what
// pkg/apis/<group> adds to the scheme and pkg/printers prints.

import type { ApiObject, Time } from '../../../machinery/api/meta.ts';
import type { ComponentName } from '../../../machinery/contract/component.ts';
import type { Resource } from '../../../machinery/api/resource.ts';
import { addDefaults } from '../defaulting/index.ts';
import type { Defaulting } from '../defaulting/index.ts';
import type { Printer } from '../printing/index.ts';
import { addKind } from '../schema/index.ts';
import type { EtcdKey } from '../store/storage.ts';
import type { Validation } from '../validation/index.ts';
import type { Access } from './access.ts';

export type Subresource =
  | 'status' | 'binding' | 'ephemeralcontainers' | 'eviction' | 'exec'
  | 'portforward'
  | 'finalize' | 'log' | 'resize' | 'scale' | 'token';

/** How the scale subresource reads and writes an object. */
export interface Scaling {
  /** '.spec.replicas' */
  readonly specReplicasPath: string;
  read(object: ApiObject): {
    /** Undefined if the object does not say how many there are to be. */
    readonly replicas: number | undefined;
    readonly current: number;
    readonly selector: string;
  };
  write(object: ApiObject, replicas: number): ApiObject;
}

/** What only kinds have that a CustomResourceDefinition defines. */
export interface Custom {
  readonly listKind: string;
  /** Since when it is served. */
  readonly establishedAt?: Time | undefined;
  /** Whether its definition is being deleted. */
  readonly isTerminating: boolean;
  readonly scaling?: Scaling | undefined;
}

export interface Kind<T extends ApiObject = ApiObject> {
  readonly resource: Resource<T>;
  /** Where its objects stand in the store. By default below the plural:
   *  '/registry/pods/'. */
  readonly prefix: EtcdKey;
  /** Its structs, the object's own first, as schema/schema.ts reads them.
   *  Structs that several kinds share stand in schema/. */
  readonly structs?: string;
  readonly defaulting?: Defaulting;
  readonly validation: Validation<T>;
  /** How tables show the kind. Without it they have a name and a creation
   *  date. */
  readonly printer?: Printer<T>;

  readonly subresources: readonly Subresource[];
  /** Whether it is in a namespace and its status has no defaults. */
  readonly hasPlainStatus?: true;
  /** Field selectors beside metadata.name and metadata.namespace. */
  readonly selectableFields?: readonly string[];
  /** The field by which watches are found. */
  readonly indexedField: string;
  /** What whoever asks for it is told. */
  readonly deprecation?: string;
  /** What whoever writes the object is told, beside what is told of templates;
   *  `old` is there if it is an update. */
  warningsOf?(object: T, old?: T): readonly string[];

  readonly custom?: Custom;

  /** A kind that is asked and not kept has this alone: the object with its
   *  answer, for who creates it. */
  answer?(object: T, access: Access): T;

  /** Component that answers all requests for the kind. */
  readonly server?: ComponentName;

  /** Sets what a new object begins with. */
  prepareForCreate(object: T): T;
  /** Takes back what a write of the main resource may not change, and counts
   *  the generation. */
  prepareForUpdate(object: T, old: T): T;
  /** The same for the status subresource; absent where there is none. */
  prepareForStatusUpdate?(object: T, old: T): T;
  /** The same for a namespace's finalize subresource. */
  prepareForFinalize?(object: T, old: T): T;

  /** As prepareForStatusUpdate, for subresources that change a part of the
   *  spec. */
  prepareForPart?(object: T, old: T, part: string): T;

  /** Whether a PUT may make the object. */
  readonly allowsCreateOnUpdate?: boolean;
  /** Whether a PUT without a resourceVersion is refused. */
  readonly requiresVersion?: boolean;
  /** Whether the server gives its objects addresses and ports. */
  readonly hasAddresses?: true;
  /** Between the form that is asked for and the one that is stored. */
  toStored?(object: ApiObject): ApiObject;
  fromStored?(object: ApiObject): ApiObject;

  /** Whether a DELETE answers with the object instead of a Status. */
  readonly returnsDeleted?: boolean;
  /** Whether there is no DELETE of all at once. */
  readonly isDeletedSingly?: true;
  /** Set if a DELETE without a propagation policy leaves what the object owns.
   *  The text is the warning that the client gets; '' is none. */
  readonly orphansByDefault?: string;
  /** Whether propagation policies mean nothing to it. */
  readonly ignoresOwners?: boolean;
  /** Whether it ends by itself, and after how long. */
  readonly ttlSeconds?: number;
  /** Why an object may not be deleted; undefined if it may. */
  refusesDeletion?(name: string): string | undefined;
  /** Graceful deletion: how long an object is given, of what is asked. */
  gracePeriodSeconds?(object: T, asked?: number): number;
  /** Whether finalizers of its own keep it: spec.finalizers. */
  isHeld?(object: T): boolean;
  /** The object as its first DELETE leaves it, where a second one is needed
   *  once nothing holds it. */
  terminating?(object: T, now: string): T;
  /** The kind whose object of the same name goes with it. */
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

/** The kind, with what most kinds have in common. Its structs and defaults
 *  are known from then on. */
export function defineKind<T extends ApiObject>(given: Given<T>): Kind<T> {
  const { resource, structs, defaulting } = given;
  if (structs !== undefined) addKind(resource, structs);
  if (defaulting !== undefined) addDefaults(defaulting);
  return { ...PLAIN, prefix: `/registry/${resource.resource}/`, ...given };
}
