// Runs a component only while it holds a Lease, and ends its process once it
// has lost it. Upstream: the Run functions of cmd/kube-scheduler and
// cmd/kube-controller-manager. Different: a scheduler that stands by has no
// informers yet.

import type { Process } from '../../kernel/process.ts';
import type { Work } from '../../kernel/realm.ts';
import type { Key } from '../api/meta.ts';
import type { Awaiting, Component, ComponentContext }
  from '../contract/component.ts';
import { LeaderElector } from './leader-election.ts';
import { SAID } from '../contract/replica-names.ts';

/** Means of a replica to tell its machine what it does. */
export interface OwnProcess {
  /** Says that it leads from now on, so that its controllers start. */
  lead(): void;
  /** Ends the process at once, with an error's code. */
  exit(): void;
}

export type ReplicaContext = ComponentContext & Awaiting & {
  readonly process: OwnProcess;
};

export interface Candidacy {
  /** 'kube-system/kube-scheduler' */
  readonly lease: Key;
  /** Name in the Lease: the machine's, and a part that each start draws. */
  readonly identity: string;
  /** True if it gives the Lease back when it is asked to stop. */
  readonly releases: boolean;
  readonly onStartedLeading: () => void;
}

/** Waits for the Lease, calls `onStartedLeading`, and ends once the Lease is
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

/** Makes a replica that starts `work` once it leads. Its Lease has the name of
 *  its slot. Of the two components that are elected, only the scheduler gives
 *  its Lease back. */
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
