// Calls your `start` and `step` for every member of several small Raft
// clusters, in every message ordering, and records the results. In the scenario
// with the example application, three members run one election with timers. The
// Kubernetes cluster's own etcd does not use your code.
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
      // Start the search of message orderings. `ORDERINGS` names its simulated
      // process, so that an error in the search is logged under that name.
      suiteOf(setupsIn(object)).start(learner, ctx, ORDERINGS);
    });
  };
}
