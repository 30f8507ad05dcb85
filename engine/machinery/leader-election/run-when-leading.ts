// Runs a component only while the component holds a Lease, and exits the
// process if the Lease is lost. Upstream: the Run functions of
// cmd/kube-scheduler and cmd/kube-controller-manager. Unlike upstream, a
// standby scheduler does not start its informers.

import type { Process } from '../../kernel/process.ts';
import type { Work } from '../../kernel/realm.ts';
import type { Key } from '../api/meta.ts';
import type { Awaiting, Component, ComponentContext }
  from '../contract/component.ts';
import { LeaderElector } from './leader-election.ts';
import { SAID } from '../contract/control-plane-replica-names.ts';

/** Lets a replica report its state to the machine that it runs on. */
export interface OwnProcess {
  /** Reports that this replica is now the leader, which starts its
   *  controllers. */
  lead(): void;
  /** Exits the process immediately with a failure code. */
  exit(): void;
}

export type ReplicaContext = ComponentContext & Awaiting & {
  readonly process: OwnProcess;
};

export interface Candidacy {
  /** The key of the Lease, such as 'kube-system/kube-scheduler'. */
  readonly lease: Key;
  /** The Lease's holder identity: the machine's name plus a random suffix that
   *  changes on every start. */
  readonly identity: string;
  /** True if the replica releases the Lease on a graceful shutdown. */
  readonly releases: boolean;
  readonly onStartedLeading: () => void;
}

/** Acquires the Lease, calls `onStartedLeading`, and returns when the Lease is
 *  lost. */
export type Elect = (ctx: ComponentContext, candidacy: Candidacy) => Work<void>;

export function* electByLease(
  ctx: ComponentContext,
  { lease, identity, releases, onStartedLeading }: Candidacy,
): Process {
  const elector = new LeaderElector(ctx, {
    lease, identity, onStartedLeading, onStoppedLeading: () => {},
  });
  if (releases) ctx.onStop(() => elector.release());
  yield* elector.run();
}

/** Creates a replica that starts `work` after winning the election. The Lease
 *  is named after the component, such as 'kube-scheduler'. Only the scheduler
 *  releases its Lease on shutdown. */
export function elected(
  work: Component,
  elect: Elect = electByLease,
): (ctx: ReplicaContext) => void {
  return (ctx) => {
    const [slot, machine] = ctx.name.split('/');
    const lease = `kube-system/${slot}`;
    const drawn = ctx.random.fork('identity').integer(0x1000_0000, 0xffff_ffff);
    ctx.log(`${SAID.standsBy} ${lease}...`);
    ctx.spawn('leader election', function* () {
      yield* ctx.begin(() => elect(ctx, {
        lease, identity: `${machine}_${drawn.toString(16)}`,
        releases: slot === 'kube-scheduler',
        onStartedLeading() {
          ctx.log(`${SAID.leads} ${lease}`);
          ctx.process.lead();
          work(ctx);
        },
      }));
      ctx.log(SAID.lost);
      ctx.process.exit();
    });
  };
}
