// The VolumeBinding plugin: places a Pod on a node that can reach its volumes.
// For a WaitForFirstConsumer PVC, it chooses the volume together with the node.
// Upstream: pkg/scheduler/framework/plugins/volumebinding. The messages and
// writes match upstream's. In this simulator, PVCs are watched only once a Pod
// uses one, storage capacity is not tracked, and VolumeRestrictions and
// VolumeZone are not implemented.

import { all } from '../../../kernel/call.ts';
import type { Process } from '../../../kernel/process.ts';
import type { Millis } from '../../../kernel/time.ts';
import { AssumeCache } from '../../../machinery/cache/assume-cache.ts';
import { compareQuantities } from '../../../machinery/api/quantity.ts';
import {
  persistentvolumeclaims, persistentvolumes, storageclasses,
} from '../../../machinery/api/resource.ts';
import type { StorageClass } from '../../../machinery/api/storagev1.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import type { ComponentContext }
  from '../../../machinery/contract/component.ts';
import type { Informer } from '../../../machinery/cache/informer.ts';
import {
  bestVolume, claimsOf, classNameOf, givenTo, isFullyBound, NO_PROVISIONER,
  reaches, SELECTED_NODE, storageOf, waitsForConsumer,
} from '../../../machinery/volumes/claim-matching.ts';
import type { Change } from '../changes.ts';
import type {
  FilterPlugin, NodeFilter, PluginHost, PreBindPlugin, Rejection, Reservation,
} from '../framework.ts';
import type { NodeInfo } from '../node-info.ts';
import type { PodInfo } from '../pod-info.ts';

const NAME = 'VolumeBinding';
const LOOK_EVERY_MS: Millis = 1_000;
const PATIENCE_MS: Millis = 600_000;

const ELSEWHERE =
  rejection('node(s) didn\'t match PersistentVolume\'s node affinity');
const NONE_FREE =
  rejection('node(s) didn\'t find available persistent volumes to bind');
const NO_VOLUME = rejection('node(s) unavailable due to one or more pvc(s) '
  + 'bound to non-existent pv(s)');

function rejection(reason: string): Rejection {
  return { plugin: NAME, reasons: [reason], isResolvable: false };
}

/** The updates that must be written before the Pod can be bound. */
interface Choice {
  /** Existing volumes, each with its claimRef set to the chosen PVC. */
  readonly volumes: readonly v1.PersistentVolume[];
  /** PVCs whose volumes still have to be provisioned. */
  readonly claims: readonly v1.PersistentVolumeClaim[];
}

export class VolumeBinding implements FilterPlugin, PreBindPlugin {
  readonly name = NAME;
  readonly scope = 'cluster';
  readonly #host: PluginHost;
  /** The cache of volumes and PVCs, created when the first Pod with a PVC is
   *  scheduled. */
  #storage: Storage | undefined;

  constructor(host: PluginHost) {
    this.#host = host;
  }

  *prepare({ pod }: PodInfo): Process {
    if (this.#storage !== undefined || claimsOf(pod).length === 0) return;
    this.#storage = new Storage(this.#host);
    yield* this.#storage.synced();
  }

  preFilter({ pod }: PodInfo): string | undefined {
    return this.#storage?.problemOf(pod);
  }

  filter({ pod }: PodInfo): NodeFilter | undefined {
    if (claimsOf(pod).length === 0) return undefined;
    return ({ node }) => {
      const choice = this.#storage!.choose(pod, node);
      return 'plugin' in choice ? choice : undefined;
    };
  }

  isHelpedBy({ pod }: PodInfo, change: Change): boolean {
    if (change.kind === 'node-added') return true;
    if (change.kind === 'node-changed') return change.changed.labels;
    if (change.kind !== 'storage-changed') return false;
    const { claim } = change;
    return claim === undefined || (claimsOf(pod).includes(claim.metadata.name)
      && claim.metadata.namespace === pod.metadata.namespace);
  }

  reserve({ pod }: PodInfo, { node }: NodeInfo): Reservation | undefined {
    if (claimsOf(pod).length === 0) return undefined;
    return this.#storage!.reserve(pod, node);
  }
}

/** The scheduler's cache of volumes and PVCs, including assignments that are
 *  not written yet. */
class Storage {
  readonly #ctx: ComponentContext;
  readonly #claims: Informer<v1.PersistentVolumeClaim>;
  readonly #seen: Informer<v1.PersistentVolume>;
  readonly #volumes: AssumeCache<v1.PersistentVolume>;
  readonly #classes: Informer<StorageClass>;

  constructor({ ctx, tell }: PluginHost) {
    this.#ctx = ctx;
    this.#claims = ctx.informer(persistentvolumeclaims);
    this.#seen = ctx.informer(persistentvolumes);
    this.#volumes = new AssumeCache(this.#seen);
    this.#classes = ctx.informer(storageclasses);
    const anything = (): void => tell({ kind: 'storage-changed' });
    this.#classes.onAdd(anything);
    this.#seen.onAdd(anything);
    this.#seen.onUpdate(anything);
    this.#claims.onAdd((claim) => tell({ kind: 'storage-changed', claim }));
    this.#claims.onUpdate((_, claim) =>
      tell({ kind: 'storage-changed', claim }));
  }

  *synced(): Process {
    yield* all([this.#claims, this.#seen, this.#classes]
      .map(({ synced }) => synced));
  }

  /** Returns a reason if the Pod's PVCs make it unschedulable on every node. */
  problemOf(pod: v1.Pod): string | undefined {
    const { namespace } = pod.metadata;
    for (const name of claimsOf(pod)) {
      const claim = this.#claims.get(`${namespace}/${name}`);
      const what = `persistentvolumeclaim "${name}"`;
      if (claim === undefined) return `${what} not found`;
      const { metadata, spec, status } = claim;
      if (status.phase === 'Lost') {
        return `${what} bound to non-existent persistentvolume `
          + `"${spec.volumeName}"`;
      }
      if (metadata.deletionTimestamp) return `${what} is being deleted`;
    }
    return this.#claimsOf(pod).some((claim) =>
      !isFullyBound(claim) && !this.#isAwaited(claim))
      ? 'pod has unbound immediate PersistentVolumeClaims' : undefined;
  }

  /** Returns the volumes that the Pod would use on a node, or the reason that
   *  it cannot run there. */
  choose(pod: v1.Pod, node: v1.Node): Choice | Rejection {
    const waiting = [];
    for (const claim of this.#claimsOf(pod)) {
      if (!isFullyBound(claim)) {
        waiting.push(claim);
        continue;
      }
      const volume = this.#volumes.get(claim.spec.volumeName!);
      if (volume === undefined) return NO_VOLUME;
      if (!reaches(volume, node)) return ELSEWHERE;
    }
    return this.#chooseFor(waiting, node);
  }

  /** Matches unbound PVCs to volumes, smallest PVC first. */
  #chooseFor(
    waiting: readonly v1.PersistentVolumeClaim[],
    node: v1.Node,
  ): Choice | Rejection {
    const volumes: v1.PersistentVolume[] = [];
    const claims: v1.PersistentVolumeClaim[] = [];
    for (const claim of waiting.toSorted(bySize)) {
      const selected = claim.metadata.annotations?.[SELECTED_NODE];
      if (selected !== undefined && selected !== node.metadata.name) {
        return NONE_FREE;
      }
      const free = this.#volumes.list().filter(({ metadata: { name } }) =>
        !volumes.some((taken) => taken.metadata.name === name));
      const volume = bestVolume(claim, free, node);
      if (volume !== undefined) volumes.push(givenTo(volume, claim));
      else if (this.#isMadeOnDemand(claim)) {
        claims.push(forNode(claim, node));
      } else return NONE_FREE;
    }
    return { volumes, claims };
  }

  reserve(pod: v1.Pod, node: v1.Node): Reservation | undefined {
    const choice = this.choose(pod, node);
    if ('plugin' in choice) return undefined;
    if (choice.volumes.length + choice.claims.length === 0) return undefined;
    for (const volume of choice.volumes) this.#volumes.put(volume);
    return {
      plugin: NAME,
      preBind: () => this.#bind(pod, choice),
      unreserve: () => {
        for (const volume of choice.volumes) this.#volumes.takeBack(volume);
      },
    };
  }

  /** Writes the chosen volumes and PVCs, then waits until the PersistentVolume
   *  controller has bound them. */
  *#bind(pod: v1.Pod, { volumes, claims }: Choice): Process {
    const { client, clock } = this.#ctx;
    for (const volume of volumes) {
      const written = client.resource(persistentvolumes).update(volume);
      this.#volumes.put(yield* written);
    }
    for (const claim of claims) {
      yield* client.resource(persistentvolumeclaims).update(claim);
    }
    for (let waited = 0; waited < PATIENCE_MS; waited += LOOK_EVERY_MS) {
      yield* clock.sleep(LOOK_EVERY_MS);
      if (this.#claimsOf(pod).every(isFullyBound)) return;
    }
    throw new Error('binding volumes: context deadline exceeded');
  }

  #claimsOf(pod: v1.Pod): readonly v1.PersistentVolumeClaim[] {
    const { namespace } = pod.metadata;
    return claimsOf(pod).map((name) => this.#claims.get(`${namespace}/${name}`))
      .filter((claim) => claim !== undefined);
  }

  #isAwaited(claim: v1.PersistentVolumeClaim): boolean {
    return !claim.spec.volumeName
      && waitsForConsumer(this.#classes.get(classNameOf(claim)));
  }

  #isMadeOnDemand(claim: v1.PersistentVolumeClaim): boolean {
    const { provisioner = NO_PROVISIONER }
      = this.#classes.get(classNameOf(claim)) ?? {};
    return provisioner !== NO_PROVISIONER;
  }
}

function bySize(
  { spec: a }: v1.PersistentVolumeClaim,
  { spec: b }: v1.PersistentVolumeClaim,
): number {
  return compareQuantities(storageOf(a.resources?.requests),
    storageOf(b.resources?.requests));
}

function forNode(
  claim: v1.PersistentVolumeClaim,
  { metadata: { name } }: v1.Node,
): v1.PersistentVolumeClaim {
  const { metadata } = claim;
  const annotations = { ...metadata.annotations, [SELECTED_NODE]: name };
  return { ...claim, metadata: { ...metadata, annotations } };
}
