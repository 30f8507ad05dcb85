// Computes the correct answers to the prediction questions in the lessons on
// quorum and leader election, by running their scenarios.
import type { EntryOf } from '@clusterwright/engine';
import { lostOf, requestsOf } from './network-prediction-answers.ts';
import { crashOf, lessonRun, writes } from './runs.ts';
import type { Run } from './runs.ts';

/** Finds kubectl's first failed request with the given verb. */
export function failed(
  { entries }: Run, verb: string,
): EntryOf<'request'> | undefined {
  return entries.filter((entry) => entry.kind === 'request')
    .find(({ actor, request, code }) => (
      actor === 'kubectl' && request.verb === verb && code >= 400));
}

/** Returns the Pod creations that happened after `seconds`. */
export function createdAfter(
  run: Run, seconds: number,
): ReturnType<typeof writes> {
  return writes(run, 'pods')
    .filter(({ s, before }) => s > seconds && before === undefined);
}

function isStored(run: Run, name: string): boolean {
  return writes(run, 'configmaps').some(({ key }) => key === `default/${name}`);
}

export async function oneMemberLeft(): Promise<string | undefined> {
  const run = await lessonRun('two-members-die');
  const sells = requestsOf(run).length > 0 && lostOf(run).length === 0;
  const reads = failed(run, 'list') === undefined;
  return {
    'true true true': 'everybody',
    'true true false': 'the passengers and your list',
    'true false false': 'the passengers, and not you',
    'false false false': 'nobody',
  }[[sells, reads, isStored(run, 'two-down')].join(' ')];
}

export async function twoOfFour(): Promise<string | undefined> {
  const run = await lessonRun('four-members');
  return {
    '': 'neither', 'one-down': 'only the first', 'two-down': 'only the second',
    'one-down two-down': 'both',
  }[['one-down', 'two-down'].filter((name) => isStored(run, name)).join(' ')];
}

export async function managerGone(): Promise<string | undefined> {
  const run = await lessonRun('manager-dies');
  const last = createdAfter(run, crashOf(run))[1];
  if (last === undefined) return 'when the crashed manager is back';
  const waited = last.s - crashOf(run);
  if (waited <= 2) return 'within 2 s';
  return waited >= 13 && waited <= 24 ? 'after 13–24 s' : undefined;
}

export async function afterTheThaw(): Promise<string | undefined> {
  const creators = createdAfter(await lessonRun('manager-thaws'), 35)
    .map(({ by }) => by);
  return new Set(creators).size === 2 ? 'each of them' : undefined;
}
