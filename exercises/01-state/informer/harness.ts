// Runs the engine's ReplicaSet controller on your informer: it reads your
// caches of Pods and of sets, and is woken by your calls of its handlers. In
// the slot deployment-controller, that controller does the same.
// Real thing: the shared informer factory of kube-controller-manager.

import { nodes } from '#engine';
import type { ApiObject, Component, ComponentContext } from '#engine';
import {
  Backoff, deploymentController, describeThrown, REFLECTOR_BACKOFF,
  replicaSetController, withGivenInformers,
} from '#kit';
import type { KeptInformer } from '#kit';
import { asksQuestions } from '../../../grader/kit/case-transport.ts';
import type { Learner } from './contract.ts';
import { HAS_ENDED, sourceOver } from './source.ts';
import { playStories } from './stage.ts';

export function harness(learner: Learner): Component {
  return (ctx) => {
    // Trials alone name their exercise. In a real cluster nobody asks, and
    // this controller may not read nodes.
    if (ctx.flags['exercise'] !== undefined) {
      ctx.informer(nodes).onUpdate((before, node) => {
        if (!asksQuestions(node) || asksQuestions(before)) return;
        ctx.spawn('questions', () => playStories(learner, ctx));
      });
    }
    const controller = ctx.name === 'deployment-controller'
      ? deploymentController : replicaSetController;
    controller(withGivenInformers(ctx, (kept) => keep(learner, kept, ctx)));
  };
}

/** Lets the controller live on with an old cache if the informer ends, so that
 *  the checks can say why it did. */
export async function keep(
  learner: Learner,
  { name, resource, options, cache, handlers }: KeptInformer<ApiObject>,
  { client, clock, random, log }: ComponentContext,
): Promise<void> {
  const say = (text: string): void => log(`${name}: ${text}`);
  const source = sourceOver(client.resource(resource), options, { clock, say });
  const backoff = new Backoff(REFLECTOR_BACKOFF, random.fork(name));
  const backOff = async (): Promise<void> => {
    await clock.sleep(backoff.next(clock.now()), { idle: backoff.isCapped });
  };
  try {
    await learner.runInformer(source, cache, handlers, { backOff, log: say });
    say(`${HAS_ENDED}it has returned`);
  } catch (error) {
    say(`${HAS_ENDED}it has thrown ${describeThrown(error)}`);
  }
}
