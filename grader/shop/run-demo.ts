// Runs the ferry shop demo with a given component, and searches the
// simulation's event log for the actions that the exercise expects.

import type { Cluster, Hop, Millis, SlotFill } from '@clusterwright/engine';
import type { Exercise } from '../exercise/exercise.ts';
import { parseDuration } from '../scenario/duration.ts';
import { readStep } from '../scenario/read.ts';
import { playTrial } from '../judge/trial.ts';
import type { ShopAction } from '../exercise/shop-actions.ts';
import { DEEDS, deedAfter } from './detect-actions.ts';
import type { Write } from './detect-actions.ts';
import { SEED, shopScenario } from '../exercise/shop-spec.ts';
import type { ShopSpec } from '../exercise/shop-spec.ts';

export interface Done {
  readonly deed: ShopAction;
  readonly at: Millis;
  /** The time from the scenario step that triggered this action to the action
   *  itself. */
  readonly after: Millis;
  /** The affected object's resource, such as 'pods' or 'nodes', and its key. */
  readonly resource: string;
  readonly key: string;
  /** Whether the learner's component performed the action. */
  readonly isYours: boolean;
}

export interface ShopPlayed {
  readonly cluster: Cluster;
  /** The expected actions that happened in the demo, in the order of the
   *  exercise's `deeds` list followed by its `then` list. */
  readonly done: readonly Done[];
}

/** Thrown when the demo cannot be shown. The message explains why. */
export class ShopError extends Error {
  override readonly name = 'ShopError';
}

/** Runs the demo. Throws a ShopError if an expected action does not happen. */
export async function playShop(
  exercise: Exercise, shop: ShopSpec, slot: SlotFill, hop: Hop,
): Promise<ShopPlayed> {
  const { slot: place = exercise.spec.slot } = shop;
  const placed = { ...exercise, spec: { ...exercise.spec, slot: place } };
  const { run, cluster, ended } = await playTrial(placed, {
    scenario: shopScenario(shop), seed: String(SEED), ordering: [],
  }, { slot, hop });
  if (ended !== undefined) throw new ShopError(ended.message);
  const writes = run.entries.filter((entry): entry is Write =>
    entry.kind === 'stored' || entry.kind === 'rules');
  const steps = shop.steps.map((step) => readStep(step).at ?? 0);
  const wanted = [
    ...shop.deeds.map((deed) => ({ deed, by: shop.through ?? place })),
    ...shop.then.map((deed) => ({ deed, by: undefined })),
  ];
  let next = 0;
  const done = wanted.map(({ deed, by }): Done => {
    const index = deedAfter(writes, next, deed, by);
    if (index === undefined) throw new ShopError(DEEDS[deed].missing);
    next = index + 1;
    const write = writes[index]!;
    const { at, resource, key } = write.kind === 'stored' ? write
      : { at: write.at, resource: 'nodes', key: write.node };
    const since = Math.max(0, ...steps.filter((step) => step <= at / 1_000));
    return {
      deed, at: at / 1_000, after: at / 1_000 - since, resource, key,
      isYours: by !== undefined,
    };
  });
  return { cluster, done };
}

/** Returns the start and end times of the ferry shop demo's animation. */
export function spanOf({ from, run }: ShopSpec): readonly [Millis, Millis] {
  return [parseDuration(from)!, parseDuration(run)!];
}
