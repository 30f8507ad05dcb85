// Puts your step into the engine's own Deployment controller. That finds the
// set of each version or makes it, writes your sizes, keeps the history and
// tells how the update goes. Somebody who scales in the middle of an update has
// every version scaled in proportion before you are asked again.
// Real thing: pkg/controller/deployment.

import { nodes } from '#engine';
import type { appsv1, Component } from '#engine';
import { deploymentControllerWith } from '../../../engine/seams.ts';
import type { SetNow } from '../../../engine/seams.ts';
import { askWhenWanted, oddAnswer }
  from '../../../grader/kit/case-transport.ts';
import type { Learner, Rollout, Sizes } from './contract.ts';
import { questions, textOf, wordsOf } from './questions.ts';

const SHARE = '25%';

export function harness(learner: Learner): Component {
  const controller = deploymentControllerWith({
    step(deployment, newSet, oldSets) {
      const now = rolloutOf(deployment, newSet, oldSets);
      return checked(now, learner.nextSizes(now));
    },
  });
  return (ctx) => {
    askWhenWanted(ctx, ctx.informer(nodes), questions, (now) => {
      try {
        const sizes = learner.nextSizes(now);
        return oddAnswer(sizes) ?? textOf(sizes);
      } catch (error) {
        // Errors have their line, but only here it is known what was asked.
        ctx.log(`asked about ${wordsOf(now)}`);
        throw error;
      }
    });
    controller(ctx);
  };
}

/** Gives a Deployment's numbers as the learner gets them. */
export function rolloutOf(
  { spec: { replicas = 1, strategy } }: appsv1.Deployment,
  newSet: SetNow,
  oldSets: readonly SetNow[],
): Rollout {
  const { maxSurge = SHARE, maxUnavailable = SHARE } =
    strategy?.rollingUpdate ?? {};
  return { replicas, maxSurge, maxUnavailable, newSet, oldSets };
}

/** Stops what no set could have as its size. */
function checked(now: Rollout, sizes: Sizes): Sizes {
  const all = [sizes?.newSet, ...sizes?.oldSets ?? []];
  const isRight = all.length === now.oldSets.length + 1
    && all.every((size) => Number.isInteger(size) && size >= 0);
  if (isRight) return sizes;
  throw new Error(`expected a whole number for each of ${
    now.oldSets.length + 1} versions, found "${textOf(sizes)}" for ${
    wordsOf(now)}`);
}
