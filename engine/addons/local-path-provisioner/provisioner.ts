// Provisions a PersistentVolume on a node's local disk for each claim that
// requests one, and deletes the volume after the claim is deleted.
// Upstream: rancher.io/local-path, which kind installs and which is built on
// sig-storage-lib-external-provisioner. The volumes, Events and messages match
// upstream's. Unlike upstream, there are no helper Pods to create and remove
// directories. The kubelet creates the directory, which stays on the node,
// unused, after the volume is deleted.

import type { Process } from '../../kernel/process.ts';
import { isAlreadyExists } from '../../machinery/api/errors.ts';
import { keyOf } from '../../machinery/api/key.ts';
import type { ApiObject, Key, New } from '../../machinery/api/meta.ts';
import {
  apiVersionOf, groupResource, nodes, persistentvolumeclaims, persistentvolumes,
  storageclasses,
} from '../../machinery/api/resource.ts';
import type { StorageClass } from '../../machinery/api/storagev1.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import { doubled } from '../../machinery/base/backoff.ts';
import type { Component, ComponentContext, ReconcileResult }
  from '../../machinery/contract/component.ts';
import { referenceTo } from '../../machinery/events/event-reference.ts';
import type { Informer } from '../../machinery/cache/informer.ts';
import {
  ASKED_OF, classNameOf, LOCAL_PATH, PROVISIONED_BY, SELECTED_NODE, storageOf,
} from '../../machinery/volumes/claim-matching.ts';

const FOLDER = '/var/local-path-provisioner';
const HOSTNAME = 'kubernetes.io/hostname';
/** How long upstream's helper Pod takes to start, create the directory and be
 *  observed as finished. */
const FOLDER_MS = 3_000;
/** The delay before provisioning is retried. The delay doubles after each
 *  failure. */
const RETRY_MS = 15_000;
const RETRY_MAX_MS = 1_000_000;
const MODES = ['ReadWriteOnce', 'ReadWriteOncePod'];

/** The provisioner component, which starts only once a StorageClass names it as
 *  its provisioner. */
export const localPathProvisioner = {
  name: 'local-path-provisioner',
  component: ((ctx) => new LocalPathProvisioner(ctx).start()) as Component,
  resource: groupResource(storageclasses),
  isFor: (found: ApiObject): boolean =>
    (found as StorageClass).provisioner === LOCAL_PATH,
};

class LocalPathProvisioner {
  readonly #ctx: ComponentContext;
  /** Holds both claim keys (with a namespace) and volume keys (without one). */
  readonly #queue;
  readonly #claims: Informer<v1.PersistentVolumeClaim>;
  readonly #volumes: Informer<v1.PersistentVolume>;
  readonly #classes: Informer<StorageClass>;
  /** How many times provisioning has failed for each claim. */
  readonly #refused = new Map<Key, number>();

  constructor(ctx: ComponentContext) {
    this.#ctx = ctx;
    this.#queue = ctx.queue('local-path');
    this.#claims = ctx.informer(persistentvolumeclaims);
    this.#volumes = ctx.informer(persistentvolumes);
    this.#classes = ctx.informer(storageclasses);
    for (const informer of
      [this.#claims, this.#volumes] as Informer<v1.ApiObject>[]) {
      informer.onAdd((object) => this.#queue.add(keyOf(object)));
      informer.onUpdate((_, object) => this.#queue.add(keyOf(object)));
    }
    this.#claims.onDelete((claim) => this.#refused.delete(keyOf(claim)));
  }

  start(): void {
    this.#ctx.reconcile(this.#queue, 4, (key) => this.#reconcile(key));
  }

  *#reconcile(key: Key): Process<ReconcileResult | void> {
    if (!key.includes('/')) {
      const volume = this.#volumes.get(key);
      if (volume !== undefined && isToGo(volume)) {
        yield* this.#ctx.client.resource(persistentvolumes).delete(key);
      }
      return;
    }
    const claim = this.#claims.get(key);
    if (claim === undefined || !isAsked(claim)) return;
    const found = this.#classes.get(classNameOf(claim));
    if (found?.provisioner !== LOCAL_PATH) return;
    if (this.#volumes.get(nameFor(claim)) !== undefined) return;
    return yield* this.#provision(claim, found);
  }

  *#provision(
    claim: v1.PersistentVolumeClaim,
    found: StorageClass,
  ): Process<ReconcileResult | void> {
    const { events } = this.#ctx.client;
    const key = keyOf(claim);
    events.event(claim, 'Normal', 'Provisioning', 'External provisioner is '
      + `provisioning volume for claim "${key}"`);
    const why = whyNot(claim);
    if (why !== undefined) {
      events.event(claim, 'Warning', 'ProvisioningFailed', why);
      const times = this.#refused.get(key) ?? 0;
      this.#refused.set(key, times + 1);
      return { requeueAfterMs: doubled(RETRY_MS, times, RETRY_MAX_MS) };
    }
    const node = yield* this.#ctx.client.resource(nodes)
      .get(claim.metadata.annotations![SELECTED_NODE]!);
    yield* this.#ctx.clock.sleep(FOLDER_MS);
    const volume = volumeFor(claim, found, node);
    try {
      yield* this.#ctx.client.resource(persistentvolumes).create(volume);
    } catch (error) {
      // AlreadyExists means that an earlier attempt created the volume.
      if (!isAlreadyExists(error)) throw error;
    }
    events.event(claim, 'Normal', 'ProvisioningSucceeded',
      `Successfully provisioned volume ${volume.metadata.name}`);
  }
}

/** Returns whether the claim is waiting for a volume from this provisioner. */
function isAsked({ metadata, spec }: v1.PersistentVolumeClaim): boolean {
  return !spec.volumeName && metadata.annotations?.[ASKED_OF] === LOCAL_PATH;
}

function isToGo({ metadata, spec, status }: v1.PersistentVolume): boolean {
  return metadata.annotations?.[PROVISIONED_BY] === LOCAL_PATH
    && metadata.deletionTimestamp === undefined
    && status.phase === 'Released'
    && spec.persistentVolumeReclaimPolicy === 'Delete';
}

/** Returns why the claim cannot be provisioned, or undefined if it can. */
function whyNot(
  { metadata, spec }: v1.PersistentVolumeClaim,
): string | undefined {
  if (spec.selector !== undefined) {
    return 'claim.Spec.Selector is not supported';
  }
  if (!(spec.accessModes ?? []).every((mode) => MODES.includes(mode))) {
    return 'NodePath only supports ReadWriteOnce and ReadWriteOncePod (1.22+) '
      + 'access modes';
  }
  return metadata.annotations?.[SELECTED_NODE] === undefined
    ? 'configuration error, no node was specified' : undefined;
}

function nameFor({ metadata: { uid } }: v1.PersistentVolumeClaim): string {
  return `pvc-${uid}`;
}

/** Builds a hostPath PersistentVolume with node affinity for the given node. */
function volumeFor(
  claim: v1.PersistentVolumeClaim,
  { reclaimPolicy = 'Delete' }: StorageClass,
  { metadata: { name: nodeName, labels } }: v1.Node,
): New<v1.PersistentVolume> {
  const { metadata: { namespace, name: claimName }, spec } = claim;
  const name = nameFor(claim);
  return {
    kind: persistentvolumes.kind,
    apiVersion: apiVersionOf(persistentvolumes),
    metadata: {
      name,
      annotations: {
        'local.path.provisioner/selected-node': nodeName,
        [PROVISIONED_BY]: LOCAL_PATH,
      },
    },
    spec: {
      capacity: { storage: storageOf(spec.resources?.requests) },
      hostPath: {
        path: `${FOLDER}/${name}_${namespace}_${claimName}`,
        type: 'DirectoryOrCreate',
      },
      accessModes: spec.accessModes ?? [],
      claimRef: referenceTo(claim),
      persistentVolumeReclaimPolicy: reclaimPolicy,
      storageClassName: classNameOf(claim),
      volumeMode: 'Filesystem',
      nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [{
        key: HOSTNAME, operator: 'In', values: [labels?.[HOSTNAME] ?? nodeName],
      }] }] } },
    },
  };
}
