// Queries on the journal (the simulation's event log) for the checks: the
// deleted Pods on the learner's node, their processes, and the final writes to
// those Pods.

import { isFinished } from '#engine';
import type { Key, Millis, v1 } from '#engine';
import { dueBy, postponed, requestsIn, storedIn } from '#kit';
import type { Run, StoredEntry } from '#kit';

/** A Pod whose deletion began at the time `at`. */
export interface Termination {
  readonly key: Key;
  /** The Pod as stored with its deletionTimestamp. */
  readonly pod: v1.Pod;
  readonly at: Millis;
  /** The end of the grace period, which is the deletionTimestamp in virtual
   *  time. */
  readonly deadline: Millis;
  /** When the Pod object was removed. Undefined if it never was. */
  readonly goneAt: Millis | undefined;
  /** The write that removed the Pod object, by any component. */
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
    // A user's forced delete takes the Pod out of the kubelet's hands.
    if (end?.by === 'kubectl') return [];
    return [{
      key: entry.key, pod, at, deadline: at + grace * 1_000,
      goneAt: end === undefined ? undefined : end.at / 1000, end,
    }];
  });
}

export type Process = ReturnType<typeof processesOf>[number];

/** The Pod's process events, such as signals and exits, during its
 *  termination. */
export function processesOf(run: Run, { key, at, goneAt }: Termination) {
  return run.of('process').filter((entry) => entry.pod === key
    && entry.at / 1000 >= at && entry.at / 1000 <= (goneAt ?? run.endedAt) + 1);
}

/** The first stop signal that a container got: SIGTERM, or the signal that its
 *  image specifies. */
export function stopSignalOf(
  processes: readonly Process[], name: string,
): Process | undefined {
  return processes.find((each) => each.container === name
    && each.what === 'signalled' && each.signal !== 'SIGKILL');
}

/** The kubelet's calls to the container runtime during the termination. */
function stepsOf(run: Run, { key, at, goneAt }: Termination) {
  return run.of('cri').filter((step) => step.actor === run.actor
    && step.pod === key && step.sentAt / 1000 >= at
    && step.sentAt / 1000 <= (goneAt ?? run.endedAt));
}

/** Whether the kubelet called stopContainer for this container. */
export function wasStopped(
  run: Run, ending: Termination, name: string,
): boolean {
  return stepsOf(run, ending).some(({ op, container }) =>
    op === 'stopContainer' && container === name);
}

/** Whether the kubelet had called stopPodSandbox by the time `at`. */
export function isSandboxStopped(
  run: Run, ending: Termination, at: Millis,
): boolean {
  return stepsOf(run, ending).some(({ op, sentAt }) =>
    op === 'stopPodSandbox' && sentAt / 1000 <= at);
}

/** The containers that were running when the Pod was deleted. */
export function aliveAt(run: Run, { key, at }: Termination): readonly string[] {
  const alive = new Set<string>();
  for (const entry of run.of('process')) {
    if (entry.pod !== key || entry.at / 1000 > at) continue;
    if (entry.what === 'started') alive.add(entry.container);
    else if (entry.what === 'exited') alive.delete(entry.container);
  }
  return [...alive];
}

/** The first write that reports the Pod as Succeeded or Failed. */
export function finalStatus(run: Run, { key, at }: Termination) {
  return storedIn(run, 'pods').find((entry) =>
    entry.key === key && entry.at / 1000 >= at
    && entry.after !== undefined && isFinished(entry.after as v1.Pod));
}

/** The learner's delete requests for the Pod. */
export function deletesOf(run: Run, { key, at, goneAt }: Termination) {
  return requestsIn(run, 'pods').filter(({ request, key: about, sentAt }) =>
    request.verb === 'delete' && about === key && sentAt / 1000 >= at
    // Once the Pod object is gone, its name may belong to another Pod.
    && sentAt / 1000 <= (goneAt ?? run.endedAt));
}

const STEPS: Readonly<Record<string, string>> = {
  createContainer: 'it created a container',
  stopContainer: 'it stopped a container',
  stopPodSandbox: 'it stopped the sandbox',
  patch: 'it wrote the status', delete: 'it deleted the object',
};

/** Describes the kubelet's last crash during the termination, if there was one,
 *  and the step that it interrupted. */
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
  const text = `how you resume after the kubelet's crash at ${time}`;
  return step === undefined ? text : `${text}, just ${when} ${step}`;
}

/** Describes the last error that terminatePod threw for the Pod, if it came
 *  from the learner's own code. Only those errors have a line number. */
export function describeError(
  run: Run, { key }: Termination, until: Millis,
): string {
  const said = run.of('says').findLast(({ actor, at, text }) =>
    actor === run.actor && at / 1000 <= until
    && text.includes(`${key} requeued after error: `))?.text;
  const [, words] = /requeued after error: (.+ \([\w-]+\.ts:\d+\))$/
    .exec(said ?? '') ?? [];
  return words === undefined ? '' : ` (terminatePod threw: ${words})`;
}

// ---- deadlines, extended after a kubelet restart or a runtime error ----

/** The tolerance for a Pod's termination deadlines, because Kubernetes
 *  timestamps are in whole seconds. */
export const ROUND_MS: Millis = 1_200;
/** The minimum grace period, which applies even after the deadline. */
export const LEAST_MS: Millis = 2_000;
/** The time that the learner's kubelet gets between two steps of terminating a
 *  Pod. */
export const STEP_MS: Millis = 4_000;
/** The time that a restarted kubelet needs to find its Pods. */
const STARTUP_MS: Millis = 4_000;
/** The longest delay before terminatePod is called again after an error. */
const RETRY_MS: Millis = 15_000;

/** Returns the latest acceptable end of the grace period. If the kubelet
 *  restarted or a runtime call failed before `until`, the kubelet may start the
 *  whole grace period over, as the real one does. */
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

/** The times at which a runtime call failed or lost its connection. */
export function failuresOf(run: Run, ending: Termination): readonly Millis[] {
  return stepsOf(run, ending).filter(({ result }) => result === 'error')
    .map(({ at }) => at / 1000);
}

/** The deadline for removing the Pod object, soon after its last container
 *  exits. */
export function goneBy(run: Run, ending: Termination): Millis {
  const { at } = ending;
  const last = Math.max(at,
    ...processesOf(run, ending).map((each) => each.at / 1000),
    ...failuresOf(run, ending).map((each) => each + RETRY_MS));
  // Extend the deadline for lost requests about any Pod. The kubelet writes
  // statuses one at a time, so a lost write delays the others too.
  const requests = requestsIn(run, 'pods');
  return postponed(run, dueBy(run, last, 2 * STEP_MS), {
    since: at, ms: RETRY_MS + 2 * STEP_MS, requests,
  }).latest;
}
