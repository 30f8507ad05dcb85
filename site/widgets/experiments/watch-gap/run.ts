// Simulates a controller that uses the engine's informer while Pods are created
// and deleted. The controller's connection to the API server can be cut for ten
// minutes.
import { createCluster } from '../../../../engine/index.ts';
import type { JournalEntry } from '../../../../engine/index.ts';
import {
  ApiError, isExpired, isTerminating, pods,
} from '../../../../engine/realm.ts';
import type { Component, New, v1 } from '../../../../engine/realm.ts';

export interface GapOptions {
  readonly isCut: boolean;
  /** How many extra updates the Pod `web` gets. Enough of them make the
   *  disconnected controller's resourceVersion expire. */
  readonly flood: number;
}

export interface GapRun {
  readonly entries: readonly JournalEntry[];
  /** The error returned for a watch that starts at the controller's last
   *  resourceVersion, if that version has expired. */
  readonly refusal: Refusal | undefined;
}

export interface Refusal {
  readonly code: number;
  readonly message: string;
}

export const CONTROLLER = 'controllers/sleeper';
const SECOND = 1_000;
const CUT_AT = 5 * SECOND;
const AWAY_MS = 600 * SECOND;
/** How long to keep simulating after the controller's connection is restored.
 *  Informers back off for up to a minute. */
const RETURN_MS = 150 * SECOND;

/** Returns a Pod that no scheduler picks up, so only the experiment modifies
 *  it. */
function pod(name: string): New<v1.Pod> {
  const containers = [{ name, image: 'nginx:1.27' }];
  return {
    apiVersion: 'v1', kind: 'Pod', metadata: { namespace: 'default', name },
    spec: { schedulerName: 'nobody', containers },
  };
}

/** A controller that logs each call of its informer handlers, such as 'onAdd
 *  web 19'. It ignores the update that marks a Pod as terminating, so that a
 *  deletion shows as a single event. */
const sleeper: Component = (ctx) => {
  const log = (handler: string, { metadata }: v1.Pod): void =>
    ctx.log(`${handler} ${metadata.name} ${metadata.resourceVersion}`);
  ctx.clock.after(SECOND, () => {
    const informer = ctx.informer(pods);
    informer.onAdd((added) => log('onAdd', added));
    informer.onUpdate((_before, changed) => {
      if (!isTerminating(changed)) log('onUpdate', changed);
    });
    informer.onDelete((gone) => log('onDelete', gone));
  });
};

/** The component that modifies the Pods. It also sends the same watch request
 *  as the controller in order to capture the error, because the simulation's
 *  event log does not record watch ERROR events. */
function people(flood: number, refused: (by: Refusal) => void): Component {
  return ({ client, clock, spawn }) => spawn('work', function* () {
    const change = (round: number) => client.pods.patch('default/web', {
      merge: { metadata: { labels: { round: String(round) } } },
    });
    yield* client.pods.create(pod('web'));
    yield* client.pods.create(pod('crew'));
    yield* clock.sleep(2 * SECOND);
    const { resourceVersion } = (yield* change(0)).metadata;
    yield* clock.sleep(CUT_AT);
    for (const deed of [
      () => client.pods.create(pod('guest')),
      () => client.pods.delete('default/guest'),
      () => client.pods.delete('default/crew'),
      () => client.pods.create(pod('shop')),
    ]) {
      yield* deed();
      yield* clock.sleep(SECOND);
    }
    for (let round = 1; round <= flood; round += 1) {
      yield* change(round);
      yield* clock.sleep(0.9 * AWAY_MS / flood);
    }
    yield* clock.sleep(CUT_AT + AWAY_MS - clock.now());
    const onClosed = (error: unknown): void => {
      if (error instanceof ApiError && isExpired(error)) refused(error);
    };
    client.pods.watch({ resourceVersion, onClosed }, () => {});
  });
}

export function playGap({ isCut, flood }: GapOptions): GapRun {
  let refusal: Refusal | undefined;
  const cluster = createCluster({
    nodes: 0,
    slots: {
      [CONTROLLER]: sleeper,
      'controllers/people': people(flood, ({ code, message }) => {
        refusal = { code, message };
      }),
    },
  });
  cluster.run(CUT_AT);
  if (isCut) {
    cluster.partition([CONTROLLER], ['kube-apiserver']);
    cluster.run(AWAY_MS);
    cluster.heal();
  }
  cluster.run(RETURN_MS);
  return { entries: [...cluster.entries()].slice(cluster.bootEnd), refusal };
}
