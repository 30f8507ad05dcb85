// The TTL-after-finished controller: deletes finished Jobs after their
// ttlSecondsAfterFinished.
// Upstream: pkg/controller/ttlafterfinished.

import { conditionOf } from '../../../machinery/api/conditions.ts';
import { keyOf } from '../../../machinery/api/key.ts';
import { isTerminating } from '../../../machinery/api/pods.ts';
import { jobs } from '../../../machinery/api/resource.ts';
import { parseTime } from '../../../machinery/api/time.ts';
import type { Component } from '../../../machinery/contract/component.ts';

export const ttlAfterFinishedController: Component = (ctx) => {
  const informer = ctx.informer(jobs);
  const queue = ctx.queue('ttl_jobs_to_delete');
  informer.onAdd((job) => queue.add(keyOf(job)));
  informer.onUpdate((_, job) => queue.add(keyOf(job)));
  ctx.reconcile(queue, 5, function* (key) {
    const job = informer.get(key);
    const ttl = job?.spec.ttlSecondsAfterFinished;
    if (job === undefined || ttl === undefined || isTerminating(job)) return;
    const end = conditionOf(job, 'Complete') ?? conditionOf(job, 'Failed');
    if (end?.status !== 'True' || end.lastTransitionTime === undefined) return;
    const due = parseTime(end.lastTransitionTime) + ttl * 1_000;
    const wait = due - parseTime(ctx.clock.date());
    if (wait > 0) return { requeueAfterMs: wait };
    yield* ctx.client.resource(jobs).delete(key, {
      propagationPolicy: 'Foreground',
      preconditions: { uid: job.metadata.uid },
    });
  });
};
