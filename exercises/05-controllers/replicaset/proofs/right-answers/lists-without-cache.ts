// Uses no Pod cache. Each reconcile lists the Pods from the API server, which
// has seen every write.

import type {
  appsv1, ComponentContext, New, Reconcile, v1,
} from '#engine';
import {
  controllerOf, isActive, isPodReady, isTerminating, keyOf, matches,
  ownerReferenceTo, replicasets,
} from '#engine';
import { FAILURE } from '../../contract.ts';

export function keepReplicas(ctx: ComponentContext): Reconcile {
  const { client, clock } = ctx;
  const sets = ctx.informer(replicasets);

  const list = async (set: appsv1.ReplicaSet): Promise<v1.Pod[]> => {
    const { namespace = '', uid } = set.metadata;
    const { items } = await client.pods.list({ namespace });
    const mine: v1.Pod[] = [];
    for (const pod of items.filter(isActive)) {
      const owner = controllerOf(pod);
      const isMatch = matches(set.spec.selector, pod);
      const isFree = owner === undefined || owner.uid === uid;
      if (isMatch && isFree) mine.push(pod);
      const change = isMatch && owner === undefined ? ownerReferenceTo(set)
        : !isMatch && owner?.uid === uid ? { $patch: 'delete', uid }
          : undefined;
      if (change === undefined) continue;
      await client.pods.patch(keyOf(pod),
        { strategic: { metadata: { ownerReferences: [change] } } });
    }
    return mine;
  };

  const say = async (
    set: appsv1.ReplicaSet, mine: readonly v1.Pod[], error?: Error,
  ): Promise<void> => {
    const ready = mine.filter(isPodReady).length;
    const { replicas, readyReplicas = 0, observedGeneration, conditions = [] }
      = set.status;
    const isFailing = conditions.length > 0;
    if (replicas === mine.length && readyReplicas === ready
      && observedGeneration === set.metadata.generation
      && isFailing === (error !== undefined)) return;
    const status = {
      replicas: mine.length, readyReplicas: ready, availableReplicas: ready,
      observedGeneration: set.metadata.generation,
      conditions: error === undefined ? null : [{
        ...FAILURE, message: error.message, lastTransitionTime: clock.date(),
      }],
    };
    await client.replicaSets.patch(keyOf(set), { merge: { status } },
      { subresource: 'status' });
  };

  return async (key) => {
    const set = sets.get(key);
    if (set === undefined || isTerminating(set)) return;
    let mine = await list(set);
    const wanted = set.spec.replicas ?? 1;
    let error: Error | undefined;
    while (mine.length < wanted && error === undefined) {
      try {
        mine = [...mine, await client.pods.create(podOf(set))];
      } catch (refusal) {
        error = refusal as Error;
      }
    }
    while (mine.length > wanted) {
      const [first] = inOrder(mine);
      await client.pods.delete(keyOf(first!));
      mine = mine.filter((pod) => pod !== first);
    }
    await say(set, mine, error);
    if (error !== undefined) throw error;
  };
}

/** Sorts Pods into deletion order by encoding each one's rank as a number. */
function inOrder(mine: readonly v1.Pod[]): v1.Pod[] {
  const text = (pod: v1.Pod): string => {
    const { spec: { nodeName }, status: { phase } } = pod;
    const beside = mine.filter(({ spec }) => spec.nodeName === nodeName).length;
    return [
      nodeName === undefined ? 0 : 1, phase === 'Running' ? 1 : 0,
      isPodReady(pod) ? 1 : 0, String(1_000 - beside).padStart(4, '0'),
    ].join('');
  };
  return mine
    .toSorted((a, b) =>
      (a.metadata.creationTimestamp < b.metadata.creationTimestamp ? 1 : -1))
    .toSorted((a, b) => Number(text(a)) - Number(text(b)));
}

function podOf(set: appsv1.ReplicaSet): New<v1.Pod> {
  const { metadata, spec } = set.spec.template!;
  return {
    apiVersion: 'v1', kind: 'Pod',
    metadata: {
      ...metadata, generateName: `${set.metadata.name}-`,
      namespace: set.metadata.namespace ?? '',
      ownerReferences: [ownerReferenceTo(set)],
    },
    spec: spec!,
  };
}
