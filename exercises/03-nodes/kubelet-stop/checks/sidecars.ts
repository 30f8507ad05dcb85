// Checks the order of termination: all app containers at once, then the
// sidecars one at a time.

import { isSidecar } from '#engine';
import { dueBy, seconds } from '#kit';
import type { Failure, Run } from '#kit';
import { aliveAt, processesOf, STEP_MS, stopSignalOf } from '../journal.ts';
import type { Process, Termination } from '../journal.ts';

/** Finds a container that never started in a Pod with sidecars. The app needs
 *  its sidecars to be running, and must not wait for them to exit. */
function neverStarted(
  run: Run, ending: Termination, sidecars: readonly string[],
): Failure | undefined {
  const { pod: { spec }, key, at } = ending;
  const alive = aliveAt(run, ending);
  const isMissing = (name: string): boolean => !alive.includes(name);
  const app = spec.containers.map(({ name }) => name).find(isMissing);
  const missing = app ?? sidecars.find(isMissing);
  if (sidecars.length === 0 || missing === undefined) return undefined;
  return {
    expected: `${missing} of ${key} to run beside ${
      app === undefined ? 'its app' : 'its sidecars'}`,
    happened: 'it was never started', at,
    look: app === undefined ? 'whom syncPod leaves out'
      : 'whom syncPod waits for: a sidecar that runs is no reason',
    entries: run.of('cri').filter((step) => step.pod === key
      && step.op === 'startContainer' && step.at / 1000 <= at).slice(-1),
    isOrder: true,
  };
}

/** Finds a violation of the Pod's shutdown order: app containers must stop
 *  together, and then the sidecars in reverse order. */
export function sidecarsLast(
  run: Run, ending: Termination,
): Failure | undefined {
  const { pod: { spec }, key } = ending;
  const processes = processesOf(run, ending);
  const sidecars = (spec.initContainers ?? []).filter(isSidecar)
    .map(({ name }) => name).toReversed();
  const missing = neverStarted(run, ending, sidecars);
  if (missing !== undefined) return missing;
  const alive = aliveAt(run, ending);
  const order = [
    spec.containers.map(({ name }) => name), ...sidecars.map((name) => [name]),
  ].map((names) => names.filter((name) => alive.includes(name)));
  for (const [i, names] of order.entries()) {
    const before = order.slice(0, i).flat();
    for (const name of names) {
      const asked = processes.find((each) => each.container === name
        && each.what === 'signalled');
      const early = asked && before.find((other) => !processes.some((each) =>
        each.container === other && each.what === 'exited'
        && each.index < asked.index));
      if (early === undefined) continue;
      return {
        expected: `${name} of ${key} to serve until ${early} has ended`,
        happened: `it was asked to end before that`, at: asked!.at / 1000,
        look: 'who needs whom', entries: [asked!], isOrder: true,
      };
    }
  }
  return lateSignal(run, ending, order[0] ?? [], processes);
}

function lateSignal(
  run: Run, ending: Termination, apps: readonly string[],
  processes: readonly Process[],
): Failure | undefined {
  const hooks = ending.pod.spec.containers.some(({ lifecycle }) =>
    lifecycle?.preStop !== undefined);
  const asked = apps.map((name) => stopSignalOf(processes, name));
  const late = asked.find((each) => each !== undefined
    && each.at / 1000 > dueBy(run, ending.at, STEP_MS));
  if (hooks || late === undefined) return undefined;
  return {
    expected: `all containers of ${ending.key} asked to end at once`,
    happened: `${late.container} heard of it ${
      seconds(late.at / 1000 - ending.at)} after the delete`,
    at: late.at / 1000, look: 'whom you wait for', entries: [late],
    isOrder: true,
  };
}

/** Whether the Pod has sidecars and each of them got a stop signal. */
export function hasSidecarsLast(run: Run, ending: Termination): boolean {
  const processes = processesOf(run, ending);
  const sidecars = (ending.pod.spec.initContainers ?? []).filter(isSidecar);
  return sidecars.length > 0 && sidecars.every(({ name }) =>
    stopSignalOf(processes, name) !== undefined);
}
