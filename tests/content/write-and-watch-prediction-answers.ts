// Computes the correct answers to the prediction questions in the lessons on
// writes and watches, by running their scenarios.
import type { appsv1 } from '@clusterwright/engine';
import { gap } from '../../site/widgets/experiments/watch-gap/steps.ts';
import { storm } from '../../site/widgets/experiments/workqueue-burst/steps.ts';
import { turnstiles }
  from '../../site/widgets/experiments/lost-update/steps.ts';
import { lessonRun, writes } from './runs.ts';

/** Describes the result of writer B's first write in the experiment's default
 *  variant. */
export async function secondWriter(): Promise<string | undefined> {
  const deed = turnstiles().variants[0]!.moments.map(({ scene }) => scene.deed)
    .find((each) => each?.who === 'B' && each.what !== 'read');
  return deed?.what === 'wrote' ? `“OK”, and the count is ${deed.stored.count}`
    : deed && 'an error, because A came first';
}

export async function lineDeleted(): Promise<string | undefined> {
  const { metadata, status } = writes(
    await lessonRun('old-copy'), 'replicasets.apps',
  ).at(-1)!.after as appsv1.ReplicaSet;
  const label = metadata.labels?.['team'] === 'bridge' ? 'your' : 'the old';
  const pods = { 1: 'one Pod', 3: 'three Pods' }[status?.replicas ?? 0];
  return `${label} label and ${pods}`;
}

export async function bornInTheGap(): Promise<string | undefined> {
  const { calls } = gap().variants[0]!.moments.at(-1)!.scene;
  return {
    '': 'nothing', 'onAdd guest': 'only that it was born',
    'onDelete guest': 'only that it is gone',
    'onAdd guest,onDelete guest': 'that it was born, and that it is gone',
  }[calls.filter((call) => call.endsWith(' guest')).join()];
}

export async function passesAfterTheStorm(): Promise<string | undefined> {
  const { passes } = storm().variants[0]!.moments.at(-1)!.scene;
  return {
    0: 'none', 1: 'one', 2: 'two, since there are two workers', 50: 'fifty',
  }[passes - 1];
}
