// Connects the eviction manager and image garbage collection to the kubelet.
// Upstream: pkg/kubelet/kubelet.go (where it creates its eviction manager).

import type { Process } from '../../kernel/process.ts';
import { wholeValue } from '../../machinery/api/quantity.ts';
import { numberOf } from '../../machinery/contract/flags.ts';
import type { Evictions, EvictionHost } from './eviction.ts';
import { removeUnused } from './garbage.ts';
import { resourcesOf } from './node-object.ts';
import type { NodeIdentity } from './node-object.ts';
import { nodeReference } from './node-status.ts';
import type { PodServices } from './pod-services.ts';
import type { PodWorker } from './pod-worker.ts';
import { isRunning } from './runtime-pod.ts';

export function evictionHost(
  services: PodServices,
  { name: nodeName, machine, flags }: NodeIdentity,
  workers: ReadonlyMap<string, PodWorker>,
): EvictionHost {
  const { pleg, endings, images: { stock } } = services;
  const { capacity = {} } = resourcesOf(machine, flags);
  return {
    nodeName,
    capacity: {
      memory: wholeValue(capacity.memory!),
      storage: wholeValue(capacity['ephemeral-storage']!),
    },
    imageBytes: () => stock.bytes,
    active: () => [...workers.values()]
      .filter(({ state }) => state === 'syncing')
      .map(({ uid, pod }) => ({
        pod,
        containers: new Map(pleg.get(uid).containers.filter(isRunning)
          .map(({ name, id }) => [name, id])),
      })),
    evict(pod, ending) {
      endings.add(pod.metadata.uid, ending);
      workers.get(pod.metadata.uid)?.end();
    },
    isCleanedUp(uid) {
      const state = workers.get(uid)?.state;
      return state !== 'syncing' && state !== 'terminating';
    },
    *reclaim() {
      yield* removeUnused(services, workers);
      yield* stock.free(Infinity);
    },
  };
}

/** If disk usage has reached --image-gc-high-threshold, removes unused images
 *  until usage is down to --image-gc-low-threshold. */
export function* clearImages(
  { ctx, images: { stock } }: PodServices,
  { name, flags }: NodeIdentity,
  evictions: Evictions,
): Process {
  const { available, capacity } = evictions.disk;
  const used = 100 - Math.floor(available * 100 / capacity);
  const high = numberOf(flags, 'image-gc-high-threshold');
  const low = numberOf(flags, 'image-gc-low-threshold');
  if (used < high) return;
  const wanted = Math.floor(capacity * (100 - low) / 100) - available;
  const freed = yield* stock.free(wanted);
  if (freed >= wanted) return;
  ctx.client.events.event(nodeReference(name), 'Warning',
    'FreeDiskSpaceFailed', 'Failed to garbage collect required amount of '
      + `images. Attempted to free ${wanted} bytes, but only found ${freed} `
      + 'bytes eligible to free.');
}
