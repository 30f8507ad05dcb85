// Finds an image pull for a container that only needs to be started.

import type { Failure, Run } from '#kit';
import { isRefused, stepsOf } from '../journal.ts';
import type { BoundPod } from '../journal.ts';

/** A start that the runtime refused leaves the container created. Pulling again
 *  would keep it from starting while the registry is down. */
export function pullAfterCreate(
  run: Run, bound: BoundPod,
): Failure | undefined {
  const steps = stepsOf(run, bound);
  const pull = steps.find(({ op, container }, i) => {
    if (op !== 'pullImage') return false;
    const last = steps.slice(0, i).findLast((each) =>
      each.container === container);
    const next = steps.slice(i + 1).find((each) =>
      each.container === container);
    // The 'resumes' check reports an attempt to create the container again.
    if (next?.op === 'createContainer') return false;
    return last?.op === 'startContainer' && last.result === 'error'
      && isRefused(run, last);
  });
  return pull && {
    expected: `no pull for container ${pull.container}, which has already been `
      + 'created',
    happened: 'you pulled its image again', at: pull.sentAt / 1000,
    look: "whether you only start a container whose state is 'created'",
    entries: [pull],
  };
}
