// Calls your two functions for all members of small clusters, in all orderings,
// and records what they answer. In the ferry shop three members hold one
// election on the clock. The cluster's own etcd does not run on your file.
// Real thing: etcd's server/etcdserver/raft.go, which saves and sends.

import { configmaps } from '#engine';
import type { Component } from '#engine';
import { suiteOf } from './cases.ts';
import type { Learner } from './contract.ts';
import { Recorder } from './driver.ts';
import { holdElection } from './driver/timed-election.ts';
import { ORDERINGS, setupsIn } from './inputs.ts';

/** Name of the ConfigMap by which a run asks for an election on the clock. */
const ELECTION = 'election';

export function harness(learner: Learner): Component {
  return (ctx) => {
    ctx.informer(configmaps, { namespace: 'default' }).onAdd((object) => {
      const { name } = object.metadata;
      if (name === ELECTION) holdElection(new Recorder(learner).ask, ctx);
      if (name !== ORDERINGS) return;
      // If the search fails, the journal names this process.
      suiteOf(setupsIn(object)).start(learner,
        { ...ctx, spawn: (_name, run) => ctx.spawn(ORDERINGS, run) });
    });
  };
}
