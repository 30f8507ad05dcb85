// Calls your two functions for every member of several small clusters, in every
// message ordering, and records the results. In the ferry shop, three members
// run one timed election. The cluster's own etcd does not use your code.
// Real thing: etcd's server/etcdserver/raft.go, which performs the saves and
// sends.

import { configmaps } from '#engine';
import type { Component } from '#engine';
import { suiteOf } from './cases.ts';
import type { Learner } from './contract.ts';
import { Recorder } from './driver.ts';
import { holdElection } from './driver/timed-election.ts';
import { ORDERINGS, setupsIn } from './inputs.ts';

/** A scenario creates a ConfigMap of this name to start a timed election. */
const ELECTION = 'election';

export function harness(learner: Learner): Component {
  return (ctx) => {
    ctx.informer(configmaps, { namespace: 'default' }).onAdd((object) => {
      const { name } = object.metadata;
      if (name === ELECTION) holdElection(new Recorder(learner).ask, ctx);
      if (name !== ORDERINGS) return;
      // If the search fails, the journal names this process.
      suiteOf(setupsIn(object)).start(learner, ctx, ORDERINGS);
    });
  };
}
