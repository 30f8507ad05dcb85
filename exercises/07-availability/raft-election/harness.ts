// Calls your two functions for all members of small clusters, in all orderings,
// and records what they answer. In the ferry shop three members hold one
// election on the clock. The cluster's own etcd does not run on your file.
// Real thing: etcd's server/etcdserver/raft.go, which saves and sends.

import { configmaps } from '#engine';
import type { Component, ComponentContext, Process, v1 } from '#engine';
import { storeAnswers } from '../../../grader/kit/case-transport.ts';
import { Recorder } from './answers.ts';
import type { Learner } from './contract.ts';
import { holdElection } from './council.ts';
import { explore } from './explore.ts';
import { ORDERINGS, setupsIn } from './setups.ts';

/** Name of the ConfigMap by which a run asks for an election on the clock. */
const ELECTION = 'election';
/** Length of a record that a ConfigMap still holds. */
export const RECORD_MAX = 900_000;

export function harness(learner: Learner): Component {
  return (ctx) => {
    ctx.informer(configmaps, { namespace: 'default' }).onAdd((wish) => {
      const { name } = wish.metadata;
      if (name === ELECTION) holdElection(new Recorder(learner).ask, ctx);
      if (name !== ORDERINGS) return;
      ctx.spawn(ORDERINGS, () => record(learner, wish, ctx));
    });
  };
}

function* record(
  learner: Learner, wish: v1.ConfigMap, ctx: ComponentContext,
): Process {
  const recorder = new Recorder(learner);
  const search = explore(setupsIn(wish), recorder.ask);
  while (!search.next().done) yield* ctx.clock.sleep(0);
  yield* storeAnswers(ctx, [recorder], ({ text }) => text, RECORD_MAX);
}
