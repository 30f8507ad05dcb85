// Checks that a preStop hook is cut off at the deadline.

import { dueBy, seconds } from '#kit';
import type { Failure, Run } from '#kit';
import { lastDeadline, LEAST_MS, processesOf, ROUND_MS, stopSignalOf }
  from '../journal.ts';
import type { Termination } from '../journal.ts';

/** Finds a container whose stop signal was delayed by a hook that ran past the
 *  deadline. A sidecar's turn can come after the deadline, and its hook may
 *  then still get the minimum grace period. */
export function hookOverruns(
  run: Run, ending: Termination,
): Failure | undefined {
  const { pod: { spec: { initContainers = [], containers } }, key } = ending;
  const processes = processesOf(run, ending);
  for (const { name, lifecycle } of [...containers, ...initContainers]) {
    const asked = stopSignalOf(processes, name);
    if (lifecycle?.preStop === undefined || asked === undefined) continue;
    const at = asked.at / 1000;
    const turn = processes.findLast(({ what, index }) =>
      what === 'exited' && index < asked.index);
    const due = Math.max(lastDeadline(run, ending, at),
      (turn === undefined ? ending.at : turn.at / 1000) + LEAST_MS);
    if (at <= dueBy(run, due, ROUND_MS)) continue;
    return {
      expected: `the preStop hook of container ${name} of Pod ${key} to be cut `
        + `off, because the grace period ended at ${seconds(ending.deadline)}`,
      happened: 'the container got its stop signal only now', at,
      look: 'whether you limit each hook to the time that is left when it '
        + 'starts',
      entries: [asked],
    };
  }
  return undefined;
}
