// Computes the correct answers to the prediction questions in the networking
// lessons, by running their scenarios.
import { isPodReady } from '@clusterwright/engine';
import type { EntryOf, v1 } from '@clusterwright/engine';
import { crashOf, lessonRun, writes } from './runs.ts';
import type { Run } from './runs.ts';

export function requestsOf({ entries }: Run): readonly EntryOf<'routed'>[] {
  return entries.filter((entry) => entry.kind === 'routed');
}

export function lostOf(run: Run): readonly EntryOf<'routed'>[] {
  return requestsOf(run).filter(({ outcome }) => outcome !== 'ok');
}

/** Finds which of the client Pod's two requests succeed. */
export async function withoutKubeProxy(): Promise<string | undefined> {
  const answered = requestsOf(await lessonRun('no-proxy'))
    .map(({ outcome }) => outcome === 'ok');
  return {
    'false false': 'it starts, and reaches neither',
    'true false': 'it reaches the Pod, and not the Service',
    'true true': 'it reaches both',
  }[answered.join(' ')];
}

/** Returns the final status of the Pod on the node whose CNI plugin is
 *  misconfigured. */
export async function wrongRange(): Promise<string | undefined> {
  const pod = writes(await lessonRun('wrong-range'), 'pods')
    .map(({ after }) => after as v1.Pod | undefined)
    .findLast((each) => each?.spec.nodeName === 'node-2');
  if (pod?.status.phase !== 'Running') return undefined;
  return isPodReady(pod) ? 'running and ready' : 'running, and not ready';
}

/** Finds when the first request is lost, relative to the kube-proxy crash and
 *  the Pod deletion. */
export async function firstOneLost(): Promise<string | undefined> {
  const run = await lessonRun('proxy-dies');
  const [first] = lostOf(run);
  if (first === undefined) return 'never';
  const lostAt = first.sentAt / 1_000_000;
  const deleted = writes(run, 'pods').find(({ verb }) => verb === 'delete')!;
  if (lostAt >= deleted.s && lostAt < deleted.s + 6) {
    return 'after the Pod is deleted';
  }
  return lostAt < crashOf(run) + 1
    ? 'with the crash, and all others after it' : undefined;
}

/** Names the applications that lose no requests during their update. */
export async function whoLosesNone(): Promise<string | undefined> {
  const lost = lostOf(await lessonRun('three-updates'));
  const whole = ['bare', 'probed', 'patient'].filter((name) =>
    !lost.some(({ client }) => client === name));
  return {
    '': 'none', 'patient': 'only `patient`',
    'probed patient': '`probed` and `patient`',
    'bare probed patient': 'all three',
  }[whole.join(' ')];
}

/** Counts the DNS queries needed to resolve the first request's host name. */
export async function questionsForOneName(): Promise<string | undefined> {
  const [first] = requestsOf(await lessonRun('one-name'));
  const asks = first?.hops?.find((hop) => hop.hop === 'asks');
  return { 1: 'one', 2: 'two', 4: 'four', 8: 'eight' }[
    asks?.questions?.length ?? 0];
}

/** Finds which clients lose requests once CoreDNS is scaled to zero, and how
 *  soon. */
export async function withoutNames(): Promise<string | undefined> {
  const run = await lessonRun('no-names');
  const lost = lostOf(run);
  if (lost.length === 0) return 'none, since the name was answered before';
  if (lost.some(({ client }) => client !== 'by-name')) {
    return 'those of both clients';
  }
  const scaled = writes(run, 'pods').find(({ after }) =>
    after?.metadata.deletionTimestamp !== undefined)!;
  return lost[0]!.sentAt / 1_000_000 - scaled.s < 10
    ? 'those by name, within seconds' : 'those by name, after half a minute';
}
