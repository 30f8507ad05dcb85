// Computes the correct answers to the prediction questions in the lessons on
// controllers, by running their scenarios.
import type { v1 } from '@clusterwright/engine';
import { lessonRun, writes } from './runs.ts';

/** Counts the Pods of the old version a minute after the update. */
export async function oldOnesLeft(): Promise<string | undefined> {
  const run = await lessonRun('bad-update');
  const last = new Map(writes(run, 'pods').filter(({ s }) => s < 80)
    .map(({ key, after }) => [key, after as v1.Pod | undefined]));
  const left = [...last.values()].filter((pod) => (
    pod?.status?.phase === 'Running'
      && pod.spec.containers[0]!.image === 'nginx:1.27')).length;
  return ['none', 'one', 'two', 'all three'][left];
}

/** Describes what the cluster writes ten minutes into the stuck rollout, before
 *  the user intervenes. */
export async function afterTenMinutes(): Promise<string | undefined> {
  const run = await lessonRun('bad-update');
  const isThen = ({ s }: { readonly s: number }): boolean => s > 600 && s < 659;
  const pods = writes(run, 'pods').filter(isThen);
  if (pods.some(({ verb }) => verb === 'delete')) {
    return 'the new Pod is deleted';
  }
  if (pods.some(({ verb }) => verb === 'create')) {
    return 'the next old Pod is replaced';
  }
  const deployments = writes(run, 'deployments.apps').filter(isThen);
  if (deployments.some(({ subresource }) => subresource === undefined)) {
    return 'the old version is asked for again';
  }
  return deployments.length === 1 ? 'a note about it is written' : undefined;
}

/** Whether a write creates the object itself. Bindings also use the verb
 *  `create`. */
function isNew(
  { verb, subresource }: { verb: string; subresource?: string | undefined },
): boolean {
  return verb === 'create' && subresource === undefined;
}

/** Counts the Pods that a controller creates when its watch events are
 *  delayed. */
export async function askedForThree(): Promise<string | undefined> {
  const run = await lessonRun('hears-late');
  const made = writes(run, 'pods').filter(isNew).length;
  return ({ 2: 'two', 3: 'three', 6: 'six' } as Record<number, string>)[made];
}

/** Counts the running Pods ten seconds after one Pod was relabeled. */
export async function afterTheLabel(): Promise<string | undefined> {
  const run = await lessonRun('one-aside');
  const last = new Map(writes(run, 'pods').filter(({ s }) => s < 30)
    .map(({ key, after }) => [key, after as v1.Pod | undefined]));
  const there = [...last.values()].filter((pod) => (
    pod?.status?.phase === 'Running')).length;
  return ['none', undefined, 'two', 'three', 'four'][there];
}

/** Measures the time from the end of the traffic until the scale-down. */
export async function stayAfterTheRush(): Promise<string | undefined> {
  const run = await lessonRun('more-passengers');
  const home = 240;
  const next = writes(run, 'deployments.apps').find(({ s, subresource }) => (
    s > home && subresource === 'scale'));
  if (next === undefined) return 'until somebody deletes them';
  const stays = next.s - home;
  if (stays < 20) return 'about 15 seconds';
  if (stays < 90) return 'about a minute';
  return stays > 270 && stays < 330 ? 'about five minutes' : undefined;
}

/** Counts the Pods that a drain evicts before any replacement is ready. */
export async function toldToLeave(): Promise<string | undefined> {
  const run = await lessonRun('machine-to-empty');
  const first = writes(run, 'pods').filter(({ s, after }) => (
    s > 20 && s < 24 && after?.metadata.deletionTimestamp !== undefined));
  const gone = new Set(first.map(({ key }) => key)).size;
  return ['none', 'one', 'two', 'all three'][gone];
}

/** Finds the workloads that have a running replacement Pod after the node
 *  crash. */
export async function whichOfFour(): Promise<string | undefined> {
  const run = await lessonRun('four-shapes');
  const all = writes(run, 'pods').filter(({ s }) => s < 459);
  const fresh = all.filter((write) => isNew(write) && write.s > 30)
    .map(({ key }) => key);
  const running = fresh.filter((key) => all.some((write) => write.key === key
    && (write.after as v1.Pod | undefined)?.status?.phase === 'Running'))
    .map((key) => /\/(\w+)-/.exec(key)![1]!).sort();
  const choices: Readonly<Record<string, string>> = {
    'collector ledger receipts web': 'all four',
    'receipts web': '`web` and `receipts`', 'web': 'only `web`',
    'ledger receipts web': 'all but `collector`',
  };
  return choices[running.join(' ')];
}

/** Finds what happened just before the Pod ledger-0 was recreated. */
export async function ledgerReturns(): Promise<string | undefined> {
  const run = await lessonRun('four-shapes');
  const own = writes(run, 'pods').filter(({ key }) => (
    key === 'default/ledger-0'));
  const again = own.findLastIndex(isNew);
  if (again === 0) return 'nothing: it never runs again';
  return own[again - 1]!.after === undefined ? 'its old Pod is struck off'
    : undefined;
}
