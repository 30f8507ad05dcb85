// Puts your queue under the engine's own ReplicaSet controller, or in the slot
// deployment-controller under that one. Their informers add keys to it, and
// five workers take them. It also asks your queue questions without a cluster.
// Real thing: pkg/controller/replicaset and pkg/controller/deployment.

import { nodes } from '#engine';
import type { Component, ComponentContext } from '#engine';
import { controllerOnQueues } from '#kit';
import { asksQuestions, storeAnswers }
  from '../../../grader/kit/case-transport.ts';
import { ask, BATCH, RESTLESS } from './asking.ts';
import type { Answer } from './asking.ts';
import type { Learner } from './contract.ts';
import { guarded } from './guard.ts';
import { questions } from './questions.ts';

/** Questions of one turn, which has a deadline. */
const TURN = 100;
const BATCH_TEXT_MAX = 100_000;

export function harness(learner: Learner): Component {
  return (ctx) => {
    // Questions come from the grader alone, so `attach` need not read nodes.
    if (ctx.flags['exercise'] !== undefined) {
      ctx.informer(nodes).onUpdate((before, node) => {
        if (!asksQuestions(node) || asksQuestions(before)) return;
        ctx.spawn('questions', () => askAll(learner, ctx));
      });
    }
    controllerOnQueues((clock) =>
      guarded(learner.createQueue(clock), ctx))(ctx);
  };
}

async function askAll(learner: Learner, ctx: ComponentContext): Promise<void> {
  const batches: Answer[][] = [];
  let count = 0;
  for (const question of questions()) {
    if (count % BATCH === 0) batches.push([]);
    const answer = await ask(learner, question);
    batches.at(-1)!.push(answer);
    // Later questions would run into the same limit, and take long.
    if (answer.trouble?.[1] === RESTLESS) break;
    count += 1;
    if (count % TURN === 0) await ctx.clock.sleep(0);
  }
  ctx.spawn('answers', () => storeAnswers(
    ctx, batches, (batch) => JSON.stringify(batch), BATCH_TEXT_MAX));
}
