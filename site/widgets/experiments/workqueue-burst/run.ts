// Simulates a controller with two slow workers on the engine's workqueue while
// one ConfigMap is updated repeatedly.
import { createCluster } from '../../../../engine/index.ts';
import { configmaps, keyOf } from '../../../../engine/realm.ts';
import type { Component, v1 } from '../../../../engine/realm.ts';

export interface StormOptions {
  /** How many times the ConfigMap is updated during the controller's first
   *  sync. */
  readonly changes: number;
  /** The number of syncs that fail before one succeeds. */
  readonly failures: number;
  /** Set to enqueue each change separately instead of the object's key. */
  readonly queuesChanges: boolean;
}

/** Something that the controller did: it observed a change, or a worker
 *  started, finished or failed a sync. `change` numbers the object's versions,
 *  starting at 0 for its creation. */
type Doing = { readonly change: number } & (
  | { readonly what: 'heard' }
  | { readonly what: 'took' | 'ended' | 'failed'; readonly worker: number });

export type QueueEvent = Doing & {
  readonly ms: number;
  /** The queue's length right after the event. */
  readonly length: number;
};

export const WORKERS = 2;
const NAME = 'fares';
const PASS_MS = 5_000;

function changeOf({ data }: v1.ConfigMap): number {
  return Number(data?.['change']);
}

function clerk(changes: number): Component {
  return ({ client: { configMaps }, clock, spawn }) => {
    spawn('write', function* () {
      yield* clock.sleep(1_000);
      let fares = yield* configMaps.create({
        apiVersion: 'v1', kind: 'ConfigMap', data: { change: '0' },
        metadata: { namespace: 'default', name: NAME },
      });
      for (let change = 1; change <= changes; change += 1) {
        yield* clock.sleep(PASS_MS / 2 / changes);
        const data = { change: String(change) };
        fares = yield* configMaps.update({ ...fares, data });
      }
    });
  };
}

function controller(
  trouble: StormOptions, happenings: QueueEvent[],
): Component {
  return (ctx) => {
    const queue = ctx.queue(NAME);
    const informer = ctx.informer(configmaps, {
      fieldSelector: `metadata.name=${NAME}`,
    });
    const note = (doing: Doing): void => {
      happenings.push({ ...doing, ms: ctx.clock.now(), length: queue.length });
    };
    const hear = (object: v1.ConfigMap): void => {
      const change = changeOf(object);
      queue.add(trouble.queuesChanges ? String(change) : keyOf(object));
      note({ what: 'heard', change });
    };
    informer.onAdd(hear);
    informer.onUpdate((_before, after) => hear(after));
    function* work(worker: number) {
      for (;;) {
        const entry = yield* queue.get();
        const change = trouble.queuesChanges ? Number(entry)
          : changeOf(informer.get(entry)!);
        note({ what: 'took', worker, change });
        yield* ctx.clock.sleep(PASS_MS);
        const hasFailed = queue.failures(entry) < trouble.failures;
        if (hasFailed) queue.addRateLimited(entry);
        else queue.forget(entry);
        queue.done(entry);
        note({ what: hasFailed ? 'failed' : 'ended', worker, change });
      }
    }
    for (let worker = 0; worker < WORKERS; worker += 1) {
      ctx.spawn(`worker-${worker}`, () => work(worker));
    }
  };
}

export function playStorm(trouble: StormOptions): readonly QueueEvent[] {
  const happenings: QueueEvent[] = [];
  createCluster({
    nodes: 0,
    slots: {
      'controllers/clerk': clerk(trouble.changes),
      'controllers/fares': controller(trouble, happenings),
    },
  }).run((trouble.changes + trouble.failures + 3) * PASS_MS);
  return happenings;
}
