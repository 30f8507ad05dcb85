// The PersistentVolume controller: binds each PVC to a volume, and reclaims
// volumes whose PVC is gone.
// Upstream: pkg/controller/volume/persistentvolume/pv_controller.go. The writes
// and Events match upstream's. Unlike upstream, a single worker handles both
// PVCs and volumes, so two workers never modify the same object. Recycling a
// volume takes no time.

import type { Process } from '../../../kernel/process.ts';
import { isNotFound, notFound } from '../../../machinery/api/errors.ts';
import { keyOf } from '../../../machinery/api/key.ts';
import type { Key } from '../../../machinery/api/meta.ts';
import {
  persistentvolumeclaims, persistentvolumes, pods, storageclasses,
} from '../../../machinery/api/resource.ts';
import type { StorageClass } from '../../../machinery/api/storagev1.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import type { Component, ComponentContext, ReconcileResult }
  from '../../../machinery/contract/component.ts';
import type { Informer } from '../../../machinery/cache/informer.ts';
import {
  ASKED_OF, bestVolume, BIND_COMPLETED, claimsOf, classNameOf, defaultClassOf,
  isFor, keptFor, mismatch, namesClass, PROVISIONED_BY, SELECTED_NODE,
  waitsForConsumer,
} from '../../../machinery/volumes/claim-matching.ts';
import { BindingWriter } from './binding-writer.ts';

/** The interval at which all unbound PVCs are retried together. */
const RESYNC_MS = 15_000;
const PROVISIONERS = [
  'volume.beta.kubernetes.io/storage-provisioner', ASKED_OF,
];
/** The name prefix of in-tree provisioners, which used to be built into
 *  Kubernetes. */
const IN_TREE = 'kubernetes.io/';
/** Upstream reads StorageClasses from its cache, whose NotFound error uses the
 *  singular resource name. */
const CLASS = { group: storageclasses.group, resource: 'storageclass' };
const LOST = 'Data on the volume is lost!';

export const persistentVolumeBinder: Component = (ctx) => {
  new PersistentVolumeBinder(ctx).start();
};

class PersistentVolumeBinder {
  readonly #ctx: ComponentContext;
  /** One queue for both kinds. A volume's key is its name, and a PVC's is
   *  namespace/name. */
  readonly #queue;
  readonly #classes: Informer<StorageClass>;
  readonly #writer: BindingWriter;
  /** The Pod informer. It is created the first time that an Event has to name
   *  the Pods that a PVC is waiting for. */
  #pods: Informer<v1.Pod> | undefined;

  constructor(ctx: ComponentContext) {
    this.#ctx = ctx;
    this.#queue = ctx.queue('persistentvolumes');
    this.#classes = ctx.informer(storageclasses);
    const volumes = ctx.informer(persistentvolumes);
    const claims = ctx.informer(persistentvolumeclaims);
    this.#writer = new BindingWriter(ctx, { volumes, claims });
    for (const informer of [volumes, claims] as Informer<v1.ApiObject>[]) {
      informer.onAdd((object) => this.#queue.add(keyOf(object)));
      informer.onUpdate((_, object) => this.#queue.add(keyOf(object)));
    }
    claims.onDelete(({ spec: { volumeName } }) => {
      if (volumeName) this.#queue.add(volumeName);
    });
    volumes.onDelete(({ spec: { claimRef } }) => {
      if (claimRef !== undefined) this.#queue.add(keyIn(claimRef));
    });
  }

  start(): void {
    this.#ctx.reconcile(this.#queue, 1, (key) => this.#reconcile(key));
  }

  *#reconcile(key: Key): Process<ReconcileResult | void> {
    if (key.includes('/')) {
      const claim = this.#writer.claims.get(key);
      return claim === undefined ? undefined : yield* this.#syncClaim(claim);
    }
    const volume = this.#writer.volumes.get(key);
    if (volume !== undefined) yield* this.#syncVolume(volume);
  }

  #warn(about: v1.ApiObject, reason: string, message: string): void {
    this.#ctx.client.events.event(about, 'Warning', reason, message);
  }

  #tell(about: v1.ApiObject, reason: string, message: string): void {
    this.#ctx.client.events.event(about, 'Normal', reason, message);
  }

  // ---- claims ----

  *#syncClaim(
    claim: v1.PersistentVolumeClaim,
  ): Process<ReconcileResult | void> {
    if (claim.metadata.annotations?.[BIND_COMPLETED] !== undefined) {
      return yield* this.#syncBound(claim);
    }
    const isPicky = Boolean(claim.spec.volumeName);
    const volume = isPicky ? this.#wanted(claim) : this.#found(claim);
    if (volume !== undefined) return yield* this.#writer.bind(volume, claim);
    if (!isPicky) yield* this.#goWithout(claim);
    return { requeueAfterMs: RESYNC_MS - this.#ctx.clock.now() % RESYNC_MS };
  }

  *#syncBound(claim: v1.PersistentVolumeClaim): Process {
    const { volumeName = '' } = claim.spec;
    const volume = this.#writer.volumes.get(volumeName);
    const owner = volume?.spec.claimRef?.uid;
    if (volumeName === '') {
      yield* this.#lose(claim, 'ClaimLost',
        `Bound claim has lost reference to PersistentVolume. ${LOST}`);
    } else if (volume === undefined) {
      yield* this.#lose(claim, 'ClaimLost',
        `Bound claim has lost its PersistentVolume. ${LOST}`);
    } else if (owner === undefined || owner === claim.metadata.uid) {
      yield* this.#writer.bind(volume, claim);
    } else {
      yield* this.#lose(claim, 'ClaimMisbound',
        'Two claims are bound to the same volume, this one is bound '
        + 'incorrectly');
    }
  }

  *#lose(
    claim: v1.PersistentVolumeClaim,
    reason: string,
    message: string,
  ): Process {
    if (claim.status.phase === 'Lost') return;
    yield* this.#writer.setClaimPhase(claim, 'Lost');
    this.#warn(claim, reason, message);
  }

  /** Returns the volume named in the PVC's spec.volumeName, if the PVC can bind
   *  to it. */
  #wanted(claim: v1.PersistentVolumeClaim): v1.PersistentVolume | undefined {
    const volume = this.#writer.volumes.get(claim.spec.volumeName!);
    if (volume === undefined || isFor(volume, claim)) return volume;
    const { name } = volume.metadata;
    if (volume.spec.claimRef !== undefined) {
      this.#warn(claim, 'FailedBinding',
        `volume "${name}" already bound to a different claim.`);
      return undefined;
    }
    const why = mismatch(volume, claim);
    if (why === undefined) return volume;
    this.#warn(claim, 'VolumeMismatch',
      `Cannot bind to requested volume "${name}": ${why}`);
    return undefined;
  }

  /** Finds a volume for a PVC. With WaitForFirstConsumer, only a volume that is
   *  already reserved for the PVC qualifies. The scheduler reserves one after
   *  it has picked the Pod's node. */
  #found(claim: v1.PersistentVolumeClaim): v1.PersistentVolume | undefined {
    const volumes = this.#writer.volumes.list();
    return waitsForConsumer(this.#classes.get(classNameOf(claim)))
      ? keptFor(claim, volumes) : bestVolume(claim, volumes);
  }

  /** Handles a PVC that no volume matches: requests provisioning, or records an
   *  Event that says why it must wait. */
  *#goWithout(claim: v1.PersistentVolumeClaim): Process {
    const { metadata, spec } = claim;
    const standard = defaultClassOf(this.#classes.list());
    if (!namesClass(claim) && standard !== undefined) {
      const storageClassName = standard.metadata.name;
      yield* this.#writer.putClaim(
        { ...claim, spec: { ...spec, storageClassName } });
      return;
    }
    const name = classNameOf(claim);
    const found = this.#classes.get(name);
    const hasNode = metadata.annotations?.[SELECTED_NODE] !== undefined;
    if (waitsForConsumer(found) && !hasNode) {
      yield* this.#tellWhoIsAwaited(claim);
    } else if (name === '') {
      this.#tell(claim, 'FailedBinding', 'no persistent volumes available for '
        + 'this claim and no storage class is set');
    } else if (found === undefined) {
      this.#warn(claim, 'ProvisioningFailed',
        notFound(CLASS, name).message);
    } else if (found.provisioner.startsWith(IN_TREE)) {
      this.#warn(claim, 'ProvisioningFailed',
        `no volume plugin matched name: ${found.provisioner}`);
    } else yield* this.#askProvisioner(claim, found.provisioner);
  }

  *#tellWhoIsAwaited(claim: v1.PersistentVolumeClaim): Process {
    this.#pods ??= this.#ctx.informer(pods);
    yield* this.#pods.synced;
    const { namespace = '', name } = claim.metadata;
    const names = this.#pods.list({ namespace })
      .filter((pod) => !pod.spec.nodeName && claimsOf(pod).includes(name))
      .map((pod) => pod.metadata.name);
    if (names.length === 0) {
      this.#tell(claim, 'WaitForFirstConsumer',
        'waiting for first consumer to be created before binding');
    } else {
      this.#tell(claim, 'WaitForPodScheduled', `waiting for pod${
        names.length > 1 ? 's' : ''} ${names.join(',')} to be scheduled`);
    }
  }

  *#askProvisioner(
    claim: v1.PersistentVolumeClaim,
    provisioner: string,
  ): Process {
    const { metadata } = claim;
    const asked = Object.fromEntries(
      PROVISIONERS.map((name) => [name, provisioner]));
    if (PROVISIONERS.some((name) =>
      metadata.annotations?.[name] !== provisioner)) {
      const annotations = { ...metadata.annotations, ...asked };
      yield* this.#writer.putClaim(
        { ...claim, metadata: { ...metadata, annotations } });
    }
    this.#tell(claim, 'ExternalProvisioning', 'Waiting for a volume to be '
      + `created either by the external provisioner '${provisioner}' or `
      + 'manually by the system administrator. If volume creation is delayed, '
      + 'please verify that the provisioner is running and correctly '
      + 'registered.');
  }

  // ---- volumes ----

  *#syncVolume(volume: v1.PersistentVolume): Process {
    const { claimRef } = volume.spec;
    if (!claimRef?.uid) {
      yield* this.#writer.setVolumePhase(volume, 'Available');
      return;
    }
    const claim = yield* this.#ownerOf(volume, claimRef);
    if (claim === undefined) yield* this.#release(volume);
    else if (!claim.spec.volumeName) this.#queue.add(keyOf(claim));
    else if (claim.spec.volumeName === volume.metadata.name) {
      yield* this.#writer.setVolumePhase(volume, 'Bound');
    } else yield* this.#writer.unbind(volume);
  }

  /** Returns the PVC that a volume is bound to, or undefined if the PVC is
   *  gone. On a cache miss, asks the API server, because the PVC may be too new
   *  for the cache. */
  *#ownerOf(
    { status }: v1.PersistentVolume,
    claimRef: v1.ObjectReference,
  ): Process<v1.PersistentVolumeClaim | undefined> {
    const key = keyIn(claimRef);
    const known = this.#writer.claims.get(key);
    if (known?.metadata.uid === claimRef.uid) return known;
    if (isOver(status.phase)) return undefined;
    try {
      const client = this.#ctx.client.resource(persistentvolumeclaims);
      const claim = yield* client.get(key);
      return claim.metadata.uid === claimRef.uid ? claim : undefined;
    } catch (error) {
      if (!isNotFound(error)) throw error;
      return undefined;
    }
  }

  *#release(volume: v1.PersistentVolume): Process {
    const { metadata: { name }, spec, status } = volume;
    if (!isOver(status.phase)) {
      // The status update requeues this volume.
      yield* this.#writer.setVolumePhase(volume, 'Released');
      return;
    }
    const policy = spec.persistentVolumeReclaimPolicy;
    if (policy === 'Retain' || status.phase === 'Failed') return;
    if (policy === 'Recycle') {
      if (spec.hostPath === undefined && spec.nfs === undefined) {
        yield* this.#fail(volume, 'VolumeFailedRecycle',
          'No recycler plugin found for the volume!');
        return;
      }
      this.#tell(volume, 'VolumeRecycled', 'Volume recycled');
      yield* this.#writer.unbind(volume);
      return;
    }
    const maker = volume.metadata.annotations?.[PROVISIONED_BY] ?? IN_TREE;
    // An external provisioner deletes the volumes that it created.
    if (!maker.startsWith(IN_TREE)) return;
    const why = whyNotDeleted(volume);
    if (why === undefined) {
      yield* this.#ctx.client.resource(persistentvolumes).delete(name);
    } else yield* this.#fail(volume, 'VolumeFailedDelete', why);
  }

  *#fail(
    volume: v1.PersistentVolume,
    reason: string,
    message: string,
  ): Process {
    yield* this.#writer.setVolumePhase(volume, 'Failed', message);
    this.#warn(volume, reason, message);
  }
}

function keyIn({ namespace, name }: v1.ObjectReference): Key {
  return `${namespace}/${name}`;
}

function isOver(phase: string | undefined): boolean {
  return phase === 'Released' || phase === 'Failed';
}

/** Returns the reason that a volume cannot be deleted, or undefined if it can.
 *  Without a provisioner, Kubernetes can delete only temporary hostPath
 *  directories. */
function whyNotDeleted(
  { metadata: { name }, spec: { hostPath } }: v1.PersistentVolume,
): string | undefined {
  if (hostPath === undefined) {
    return `error getting deleter volume plugin for volume "${name}": no `
      + 'deletable volume plugin matched';
  }
  return /\/tmp\/.+/.test(hostPath.path) ? undefined
    : 'host_path deleter only supports /tmp/.+ but received provided '
      + hostPath.path;
}
