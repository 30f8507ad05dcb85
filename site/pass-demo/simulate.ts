// Simulates the ferry shop with the learner's component installed. This file
// imports the engine, so only web workers and tests may use it.
import { objectName } from '../../engine/index.ts';
import type { Cluster, Hop, SlotFill, v1 } from '../../engine/index.ts';
import type { Exercise } from '../../grader/exercise/exercise.ts';
import { playShop, ShopError, shopText, spanOf }
  from '../../grader/shop/index.ts';
import { filmOf } from '../run-history/from-journal.ts';
import { momentHash } from '../cluster/share-link.ts';
import { readStory } from '../cluster/session-script.ts';
import type { ContainerShown, ShopRun } from './run-result.ts';

/** Simulates the example application with the learner's component (`slot`), for
 *  the demo shown after passing an exercise. Throws a ShopError if the
 *  component does not do its job. */
export async function shopRun(
  { spec, ...rest }: Exercise, slot: SlotFill, hop: Hop,
): Promise<ShopRun> {
  const { shop } = spec;
  if (shop === undefined) throw new ShopError('there is no work for it');
  const { cluster, done } = await playShop({ spec, ...rest }, shop, slot, hop);
  const [from, to] = spanOf(shop);
  const yours = shop.slot ?? spec.slot;
  const story = readStory(shopText(shop, { slot: yours, file: spec.slug }));
  return {
    name: shop.name, says: shop.says, yours, from,
    film: filmOf(cluster.entries(), {
      to,
      // Leave out control plane nodes, which run no application Pods.
      objects: [
        'node/node-', 'pod/', 'service/tickets', 'service/ferry/tickets',
      ],
    }),
    done: done.map(({ resource, key, ...each }) => (
      { ...each, object: objectName(resource, key) })),
    containers: containersOn(yours, cluster),
    hash: await momentHash({ story, at: to }),
  };
}

/** Collects the state changes of each container on the node where the learner's
 *  kubelet runs. */
function containersOn(yours: string, cluster: Cluster): ContainerShown[] {
  const [slot, node] = yours.split('/');
  if (slot !== 'kubelet') return [];
  const shown = new Map<string, ContainerShown>();
  for (const entry of cluster.entries()) {
    if (entry.kind === 'stored' && entry.resource === 'pods') {
      const pod = entry.after as v1.Pod | undefined;
      if (pod === undefined || pod.spec.nodeName !== node) continue;
      const { initContainers = [], containers } = pod.spec;
      for (const [index, { name }] of
        [...initContainers, ...containers].entries()) {
        const id = `${entry.key}/${name}`;
        if (shown.has(id)) continue;
        shown.set(id, {
          pod: objectName('pods', entry.key), name,
          kind: index < initContainers.length ? 'init' : 'app', changes: [],
        });
      }
    } else if (entry.kind === 'process' && entry.what !== 'signalled') {
      const { pod, container, what, exitCode, at } = entry;
      const state = what === 'started' ? 'runs'
        : exitCode === 0 ? 'ended' : 'failed';
      shown.get(`${pod}/${container}`)?.changes.push([at / 1_000, state]);
    }
  }
  return [...shown.values()];
}
