// Finds a Pod that is reported as ready before its readiness probes pass.

import { isPodReady } from '#engine';
import type { v1 } from '#engine';
import type { Failure, Run } from '#kit';
import { reportsOf } from '../journal.ts';
import type { BoundPod } from '../journal.ts';

/** Compares the Ready condition, which the learner's code reports, with the
 *  container statuses, which the harness adds. Only a container that has never
 *  been ready counts, because any other may have changed since the list. */
export function readyBeforeProbe(
  run: Run, bound: BoundPod,
): Failure | undefined {
  const waiting = new Set(bound.pod.spec.containers
    .filter(({ readinessProbe }) => readinessProbe !== undefined)
    .map(({ name }) => name));
  for (const entry of reportsOf(run, bound)) {
    const pod = entry.after as v1.Pod | undefined;
    if (pod === undefined) continue;
    for (const { name, ready } of pod.status.containerStatuses ?? []) {
      if (ready) waiting.delete(name);
    }
    const [name] = waiting;
    if (name === undefined || !isPodReady(pod)) continue;
    return {
      expected: `Pod ${bound.key} not to be reported as ready yet`,
      happened: `you reported that, although container ${name} has not passed `
        + 'its readiness probe',
      at: entry.at / 1000,
      look: "whether you use each app container's isReady instead of its state",
      entries: [entry],
    };
  }
  return undefined;
}
