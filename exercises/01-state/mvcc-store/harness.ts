// Puts your store into the engine's own etcd. That keeps the log on the disk,
// the leases and the watchers, refuses a key that a transaction writes twice,
// and cuts ranges to a limit. At each start it replays its log into a new store
// of yours. It gives up at your first answer that etcd's own store would not
// give, since the whole cluster would believe it.
// Real thing: etcd's server/etcdserver.

import type { Component, ComponentContext } from '#engine';
import { createOwnStore, deepFreeze, etcdWithOwnStore, etcdWithStore }
  from '#kit';
import type { EtcdStore } from '#kit';
import { suite } from './cases.ts';
import { StoreDriver } from './driver.ts';
import type { Call } from './driver.ts';
import type { Change, Learner, Op, RangeResult, Revision, TxnResult }
  from './contract.ts';
import { faultIn, faultLine } from './model.ts';

export function harness(learner: Learner): Component {
  return (ctx) => {
    if (ctx.flags['questions'] === undefined) {
      etcdWithStore(() => checkedStore(learner, ctx))(ctx);
      return;
    }
    // Answers travel through the cluster, so this one may not rest on them.
    etcdWithOwnStore(ctx);
    suite.start(learner, ctx);
  };
}

/** Gives etcd copies of the learner's answers, so that no later change of these
 *  reaches the cluster. */
function checkedStore(
  learner: Learner, { log }: Pick<ComponentContext, 'log'>,
): EtcdStore {
  const yours = new StoreDriver(() => learner.createStore());
  const model = new StoreDriver(() => createOwnStore());
  let hasCompacted = false;
  const ask = <T>(call: Call): T => {
    const wanted = model.answer(call);
    // Refuses a key that is written twice, about which no learner is asked.
    if (wanted.throws !== undefined) throw model.error;
    const given = yours.answer(call);
    const fault = faultIn(call, wanted, given);
    if (fault !== undefined) {
      const rule = hasCompacted ? 'edges-refused' : fault.rule;
      log(faultLine({ ...fault, rule }));
      throw new Error('the store has given a wrong answer');
    }
    // Throws the model's error, which says how far the store is compacted.
    if (given.refuses !== undefined) throw model.error;
    hasCompacted ||= call.call === 'compact';
    return deepFreeze(given.gives) as T;
  };
  return {
    get revision() { return ask<Revision>({ call: 'revision' }); },
    txn: (compares, then, otherwise) => ask<TxnResult>(deepFreeze({
      call: 'txn', compares, then: then.map(withoutLease),
      otherwise: otherwise.map(withoutLease),
    })),
    range(from, to, at, { limit, countOnly = false } = {}) {
      // etcd says 0 for the present.
      const { revision, found } = ask<RangeResult>({
        call: 'range', from, to, at: at === 0 ? undefined : at,
      });
      const count = found.length;
      return { revision, found: found.slice(0, countOnly ? 0 : limit), count };
    },
    changesSince: (revision) =>
      ask<readonly Change[]>({ call: 'changesSince', revision }),
    compact: (revision) => ask<void>({ call: 'compact', revision }),
  };
}

function withoutLease(op: Op): Op {
  return op.op === 'put' ? { op: 'put', key: op.key, value: op.value } : op;
}
