// Looks up the backoff in a table, by the number of consecutive exits.

import type { Millis, v1 } from '#engine';
import type { Decision, Exit, PodNow } from '../../contract.ts';

const WAITS = [0, 10, 20, 40, 80, 160, 300];

export function afterExit(
  policy: v1.RestartPolicy, exits: readonly Exit[], now: Millis,
): Decision {
  const last = exits[exits.length - 1];
  if (!last) return { do: 'start' };
  if (policy === 'Never') return { do: 'leave' };
  if (policy === 'OnFailure' && last.code === 0) return { do: 'leave' };
  let inRow = 0;
  for (let i = exits.length - 1; i >= 0; i -= 1) {
    const run = exits[i]!;
    if (run.finishedAt - run.startedAt > 10 * 60_000) break;
    if (i > 0) inRow += 1;
  }
  const seconds = WAITS[Math.min(inRow, WAITS.length - 1)]!;
  const at = last.finishedAt + seconds * 1_000;
  return at > now ? { do: 'wait', until: at } : { do: 'start' };
}

export function phaseOf(pod: v1.Pod, { containers }: PodNow): v1.PodPhase {
  const state = new Map(containers.map((each) => [each.name, each]));
  for (const { name } of pod.spec.initContainers ?? []) {
    const init = state.get(name);
    if (init?.restart === 'never' && init.exitCode) return 'Failed';
  }
  let goesOn = false;
  let failed = false;
  for (const { name } of pod.spec.containers) {
    const app = state.get(name);
    if (!app || (app.state === 'created' && !app.restartCount)) {
      return 'Pending';
    }
    if (app.restart !== 'never') goesOn = true;
    else if (app.exitCode) failed = true;
  }
  return goesOn ? 'Running' : failed ? 'Failed' : 'Succeeded';
}

// ---- stage one ----

export * from '../../../kubelet-start/solution.ts';
