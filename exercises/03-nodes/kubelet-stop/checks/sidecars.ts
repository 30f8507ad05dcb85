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
  const isMissing = (name: string): boolean => !run.of('process').some((each) =>
    each.pod === key && each.container === name && each.at / 1000 <= at);
  const app = spec.containers.map(({ name }) => name).find(isMissing);
  const missing = app ?? sidecars.find(isMissing);
  if (sidecars.length === 0 || missing === undefined) return undefined;
  return {
    expected: `container ${missing} of Pod ${key} to run alongside ${
      app === undefined ? 'its app' : 'its sidecars'}`,
    happened: 'it was never started', at,
    look: app === undefined ? 'whether syncPod starts every sidecar'
      : 'whether syncPod moves on once a sidecar is running',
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
        expected: `sidecar ${name} of Pod ${key} to keep running until ${
          early} has exited`,
        happened: `you stopped it while ${early} was still running`,
        at: asked!.at / 1000,
        look: sidecars.includes(early)
          ? 'whether you stop the sidecars one at a time, in reverse order'
          : 'whether every sidecar waits for the app containers, even if '
            + 'another sidecar is not running',
        entries: [asked!], isOrder: true,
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
    expected: `the app containers of Pod ${ending.key} to get their stop `
      + 'signals at the same time',
    happened: `${late.container} got its signal ${
      seconds(late.at / 1000 - ending.at)} after the delete`,
    at: late.at / 1000,
    look: 'whether you stop them concurrently, for example with Promise.all',
    entries: [late], isOrder: true,
  };
}

/** Whether the Pod has sidecars and each of them got a stop signal. */
export function hasSidecarsLast(run: Run, ending: Termination): boolean {
  const processes = processesOf(run, ending);
  const sidecars = (ending.pod.spec.initContainers ?? []).filter(isSidecar);
  return sidecars.length > 0 && sidecars.every(({ name }) =>
    stopSignalOf(processes, name) !== undefined);
}

/** Whether this container is a sidecar whose turn comes after that of a sidecar
 *  that was not running. */
export function followsIdleSidecar(
  run: Run, ending: Termination, name: string,
): boolean {
  const sidecars = (ending.pod.spec.initContainers ?? []).filter(isSidecar)
    .map((each) => each.name);
  const alive = aliveAt(run, ending);
  return sidecars.includes(name) && sidecars.slice(sidecars.indexOf(name) + 1)
    .some((each) => !alive.includes(each));
}
