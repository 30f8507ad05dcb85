// A deliberately buggy ReplicaSet controller for the `replicas` lesson. It
// counts Pods correctly, but assumes that its cache already reflects its own
// writes.
import {
  controllerOf, isActive, keyOf, ownerReferenceTo, pods, replicasets,
} from '../../engine/realm.ts';
import type { appsv1, Component, New, v1 } from '../../engine/realm.ts';

const ONE_AT_A_TIME = 1;

export const forgetful: Component = (ctx) => {
  const queue = ctx.queue('replicaset');
  const sets = ctx.informer(replicasets);
  const allPods = ctx.informer(pods);
  sets.onAdd((set) => queue.add(keyOf(set)));
  sets.onUpdate((_before, set) => queue.add(keyOf(set)));
  const podsOf = (set: appsv1.ReplicaSet): readonly v1.Pod[] => allPods.list()
    .filter((pod) => controllerOf(pod)?.uid === set.metadata.uid);

  ctx.reconcile(queue, ONE_AT_A_TIME, function* (key) {
    const set = sets.get(key);
    if (set === undefined) return;
    // #region count
    const there = podsOf(set).filter(isActive).length;
    const missing = (set.spec.replicas ?? 1) - there;
    for (let i = 0; i < missing; i += 1) {
      yield* ctx.client.pods.create(copyFor(set));
    }
    const observedGeneration = set.metadata.generation!;
    const status = { replicas: there, observedGeneration };
    yield* ctx.client.replicaSets.updateStatus({ ...set, status });
    // #endregion count
  });
};

function copyFor(set: appsv1.ReplicaSet): New<v1.Pod> {
  const { name, namespace = '' } = set.metadata;
  const { metadata: { labels = {} } = {}, spec } = set.spec.template!;
  return {
    apiVersion: 'v1', kind: 'Pod', spec: spec!,
    metadata: {
      generateName: `${name}-`, namespace, labels,
      ownerReferences: [ownerReferenceTo(set)],
    },
  };
}
