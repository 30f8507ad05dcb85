// What the checks read out of a run: Pods of the learner's node that were asked
// to go, their processes, and what was written about them in the end.

import { isFinished } from '#engine';
import type { Key, Millis, v1 } from '#engine';
import { dueBy, postponed, requestsIn, storedIn } from '#kit';
import type { Run, StoredEntry } from '#kit';

/** A Pod from its being asked to go on. */
export interface Termination {
  readonly key: Key;
  /** With its deletionTimestamp. */
  readonly pod: v1.Pod;
  readonly at: Millis;
  /** By the kubelet's clock this is the deletionTimestamp. */
  readonly deadline: Millis;
  /** When its object was gone; undefined if it stayed. */
  readonly goneAt: Millis | undefined;
  /** By which write, of whomever. */
  readonly end: StoredEntry | undefined;
}

export function terminationsIn(run: Run): readonly Termination[] {
  const nodeName = run.actor.slice(run.actor.indexOf('/') + 1);
  const stored = storedIn(run, 'pods');
  return stored.flatMap((entry): Termination[] => {
    const [before, pod] = [entry.before, entry.after] as
      (v1.Pod | undefined)[];
    const isAsked = pod?.metadata.deletionTimestamp !== undefined
      && before?.metadata.deletionTimestamp === undefined;
    if (!isAsked || pod.spec.nodeName !== nodeName) return [];
    const at = entry.at / 1000;
    const grace = pod.metadata.deletionGracePeriodSeconds ?? 30;
    const end = stored.find((each) => each.key === entry.key
      && each.index > entry.index && each.after === undefined);
    return [{
      key: entry.key, pod, at, deadline: at + grace * 1_000,
      goneAt: end === undefined ? undefined : end.at / 1000, end,
    }];
  });
}

export type Process = ReturnType<typeof processesOf>[number];

/** Signals and ends, from its being asked to go on. */
export function processesOf(run: Run, { key, at, goneAt }: Termination) {
  return run.of('process').filter((entry) => entry.pod === key
    && entry.at / 1000 >= at && entry.at / 1000 <= (goneAt ?? run.endedAt) + 1);
}

/** By SIGTERM, or by the signal that its image names. */
export function stopSignalOf(
  processes: readonly Process[], name: string,
): Process | undefined {
  return processes.find((each) => each.container === name
    && each.what === 'signalled' && each.signal !== 'SIGKILL');
}

/** What the runtime was asked for since then, and has answered or not. */
function stepsOf(run: Run, { key, at, goneAt }: Termination) {
  return run.of('cri').filter((step) => step.actor === run.actor
    && step.pod === key && step.sentAt / 1000 >= at
    && step.sentAt / 1000 <= (goneAt ?? run.endedAt));
}

/** Containers that run when the Pod is asked to go. */
export function aliveAt(run: Run, { key, at }: Termination): readonly string[] {
  const alive = new Set<string>();
  for (const entry of run.of('process')) {
    if (entry.pod !== key || entry.at / 1000 > at) continue;
    if (entry.what === 'started') alive.add(entry.container);
    else if (entry.what === 'exited') alive.delete(entry.container);
  }
  return [...alive];
}

/** The first status that says that it is over. */
export function finalStatus(run: Run, { key, at }: Termination) {
  return storedIn(run, 'pods').find((entry) =>
    entry.key === key && entry.at / 1000 >= at
    && entry.after !== undefined && isFinished(entry.after as v1.Pod));
}

/** What the learner's kubelet asked the API server to delete. */
export function deletesOf(run: Run, { key, at, goneAt }: Termination) {
  return requestsIn(run, 'pods').filter(({ request, key: about, sentAt }) =>
    request.verb === 'delete' && about === key && sentAt / 1000 >= at
    // Another Pod may have its name after that.
    && sentAt / 1000 <= (goneAt ?? run.endedAt));
}

const STEPS: Readonly<Record<string, string>> = {
  createContainer: 'a container was made',
  stopContainer: 'a container was stopped',
  stopPodSandbox: 'the sandbox was',
  patch: 'the status was written', delete: 'the object was deleted',
};

/** Which step was lost, if the kubelet was killed since. */
export function describeCrash(
  run: Run, { at }: Termination, until: Millis,
): string | undefined {
  const crash = run.of('fault').findLast((fault) => fault.what === 'crash'
    && fault.target === run.actor && fault.at / 1000 >= at
    && fault.at / 1000 <= until);
  if (crash === undefined) return undefined;
  const [when = '', method = ''] = (crash.when ?? '').split(' ');
  const step = STEPS[method.slice(method.indexOf('.') + 1)];
  const time = `${(crash.at / 1e6).toFixed(1)}s`;
  return step === undefined ? `your kubelet was killed at ${time}`
    : `your kubelet was killed at ${time}, ${when} ${step}`;
}

/** What the learner's function ended in when it was last called for the Pod, if
 *  that was a mistake of its own: only these have a line. */
export function describeError(
  run: Run, { key }: Termination, until: Millis,
): string {
  const said = run.of('says').findLast(({ actor, at, text }) =>
    actor === run.actor && at / 1000 <= until
    && text.includes(`${key} requeued after error: `))?.text;
  const [, words] = /requeued after error: (.+ \([\w-]+\.ts:\d+\))$/
    .exec(said ?? '') ?? [];
  return words === undefined ? '' : `; your terminatePod ended in: ${words}`;
}

// ---- deadlines, extended after a kubelet restart or a runtime error ----

/** What every container is given, even at the last moment. */
export const LEAST_MS: Millis = 2_000;
/** From one step to the next. */
export const STEP_MS: Millis = 4_000;
/** Until a kubelet that was started again has looked around. */
const STARTUP_MS: Millis = 4_000;
/** Until it is called again after an error. */
const RETRY_MS: Millis = 15_000;

/** A kubelet that began anew before `until`, or whose step failed, may give the
 *  whole grace once more, as a real one does, or what is left of it. */
export function lastDeadline(
  run: Run, ending: Termination, until: Millis,
): Millis {
  const { at, deadline } = ending;
  const anew = [
    ...run.begins.map((begin) => ({ begin, ms: STARTUP_MS })),
    ...failuresOf(run, ending).map((begin) => ({ begin, ms: RETRY_MS })),
  ].filter(({ begin }) => begin > at && begin < until);
  return Math.max(deadline, ...anew.map(({ begin, ms }) =>
    begin + ms + Math.max(deadline - at, LEAST_MS)));
}

/** When the runtime refused a step, or was gone before it answered. */
export function failuresOf(run: Run, ending: Termination): readonly Millis[] {
  return stepsOf(run, ending).filter(({ result }) => result === 'error')
    .map(({ at }) => at / 1000);
}

/** The object goes soon after the last container. */
export function goneBy(run: Run, ending: Termination): Millis {
  const { at } = ending;
  const last = Math.max(at,
    ...processesOf(run, ending).map((each) => each.at / 1000),
    ...failuresOf(run, ending).map((each) => each + RETRY_MS));
  // Statuses are written one after the other, so one that is lost holds up
  // those of other Pods.
  const requests = requestsIn(run, 'pods');
  return postponed(run, dueBy(run, last, 2 * STEP_MS), {
    since: at, ms: RETRY_MS + 2 * STEP_MS, requests,
  }).latest;
}
