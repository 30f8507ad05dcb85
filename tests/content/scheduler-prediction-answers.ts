// Computes the correct answers to the prediction questions in the scheduler
// lessons, by running their scenarios.
import assert from 'node:assert/strict';
import type { v1 } from '@clusterwright/engine';
import { dayOf }
  from '../../site/widgets/scheduler-compare/hourly-placement.ts';
import { packed }
  from '../../site/widgets/scheduler-compare/bin-packing-run.ts';
import {
  SCENARIOS, lessonRun, play, secondsOf, writes,
} from './runs.ts';
import type { Run, Stored } from './runs.ts';

/** Finds the write that binds a Pod to its node. */
function bindingOf(
  run: Run, pod: string,
): (Stored & { readonly s: number }) | undefined {
  return writes(run, 'pods').find(({ key, subresource }) => (
    key === `default/${pod}` && subresource === 'binding'));
}

function nodeOf(run: Run, pod: string): string | undefined {
  const bound = bindingOf(run, pod)?.after as v1.Pod | undefined;
  return bound?.spec.nodeName;
}

export async function emptiest(): Promise<string | undefined> {
  return nodeOf(await lessonRun('emptiest-node'), 'guest');
}

/** Finds which of the two clusters can schedule the large Pod. */
export async function wholeMachine(): Promise<string | undefined> {
  const title = 'one-day';
  const scenario = SCENARIOS.get(title)!;
  const spread = await lessonRun(title);
  const other = await play(packed({ title, scenario }).scenario);
  const { hours } = dayOf(spread.entries, other.entries);
  const has = hours.find(({ hour }) => hour === 20)!.sides.map((guests) => (
    guests.some(({ name, node }) => name === 'report' && node !== undefined)));
  const choices: Readonly<Record<string, string>> = {
    'true true': 'both', 'false false': 'neither',
    'true false': 'the one that spreads its Pods',
    'false true': 'the one that packs them',
  };
  return choices[has.join(' ')];
}

/** Measures the time from the fourth node joining until the Pod is bound. */
export async function latePod(): Promise<string | undefined> {
  const run = await lessonRun('one-more-node');
  const joined = secondsOf(run, (entry) => (
    entry.kind === 'fault' && entry.what === 'join'))!;
  const waited = bindingOf(run, 'late')!.s - joined;
  if (waited < 1) return 'less than a second';
  if (waited < 10) return 'up to 10 seconds';
  return waited < 60 ? 'up to a minute' : 'about five minutes';
}

export async function onePlace(): Promise<string | undefined> {
  const run = await lessonRun('four-wait');
  const bound = ['tour', 'mail', 'doctor', 'pilot']
    .filter((pod) => bindingOf(run, pod) !== undefined);
  assert.equal(bound.length, 1);
  return `\`${bound[0]}\``;
}

/** Finds the Pods that the scheduler preempts. */
function victimsIn(run: Run): readonly string[] {
  return writes(run, 'pods')
    .filter(({ by, verb }) => by === 'kube-scheduler' && verb === 'delete')
    .map(({ key }) => key.replace('default/', ''));
}

export async function whoLeaves(): Promise<string | undefined> {
  const victims = victimsIn(await lessonRun('storm-warning'));
  const tours = victims.filter((name) => name.startsWith('tour-'));
  if (tours.length < victims.length) return `\`${victims.join(' ')}\``;
  return { 2: 'two of the tours', 4: 'all four tours' }[tours.length];
}

export async function roomElsewhere(): Promise<string | undefined> {
  const run = await lessonRun('room-elsewhere');
  assert.deepEqual(victimsIn(run), ['tour']);
  const node = nodeOf(run, 'storm');
  const isGone = writes(run, 'pods')
    .some(({ key, after }) => key === 'default/tour' && after === undefined);
  if (node === 'node-2' && isGone) {
    return 'on node-2, and `tour` has to leave all the same';
  }
  return isGone ? 'on node-1, when `tour` has left'
    : 'on node-1, and `tour` may stay';
}
