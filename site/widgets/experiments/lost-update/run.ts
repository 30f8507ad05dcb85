// Simulates two clients (turnstiles) that each increment a passenger count in
// the same ConfigMap, with their reads and writes in a given order.
import { createCluster } from '../../../../engine/index.ts';
import { ApiError, isConflict } from '../../../../engine/realm.ts';
import type { Component, v1 } from '../../../../engine/realm.ts';

export type Turnstile = 'A' | 'B';

/** How a client writes. 'blind' omits the resourceVersion, while the other two
 *  modes send it. After a conflict, 'careful' reads the object again, and
 *  'stubborn' resends the same update. */
export type WriteMode = 'blind' | 'careful' | 'stubborn';

/** A passenger count, with the resourceVersion of the ConfigMap that held
 *  it. */
export interface Count {
  readonly count: number;
  readonly version?: string;
}

export type Operation = { readonly who: Turnstile } & (
  | { readonly what: 'read'; readonly stored: Count }
  | { readonly what: 'wrote'; readonly sent: Count; readonly stored: Count }
  | { readonly what: 'refused'; readonly sent: Count; readonly code: number });

const KEY = 'default/passengers';
const MOVE_MS = 1_000;
const TRIES_MAX = 3;

function countOf({ data, metadata }: v1.ConfigMap): Count {
  const version = metadata.resourceVersion;
  return { count: Number(data?.['count']), ...(version ? { version } : {}) };
}

function withOneMore(read: v1.ConfigMap, manner: WriteMode): v1.ConfigMap {
  const data = { count: String(countOf(read).count + 1) };
  return manner === 'blind'
    ? { ...read, data, metadata: { ...read.metadata, resourceVersion: '' } }
    : { ...read, data };
}

const purser: Component = (ctx) => ctx.spawn('list', function* () {
  yield* ctx.client.configMaps.create({
    apiVersion: 'v1', kind: 'ConfigMap', data: { count: '41' },
    metadata: { namespace: 'default', name: 'passengers' },
  });
});

/** Returns a client that reads the count and then writes it. In an `order` such
 *  as 'ABAB', the client reads at the first occurrence of its letter and writes
 *  at the second. */
function turnstile(
  who: Turnstile, order: string, manner: WriteMode, deeds: Operation[],
): Component {
  return ({ client: { configMaps }, clock, spawn }) => {
    const until = (move: number) =>
      clock.sleep((move + 1) * MOVE_MS - clock.now());
    function* read() {
      const object = yield* configMaps.get(KEY);
      deeds.push({ who, what: 'read', stored: countOf(object) });
      return object;
    }
    spawn('count', function* () {
      yield* until(order.indexOf(who));
      let known = yield* read();
      yield* until(order.lastIndexOf(who));
      for (let tries = 0; tries < TRIES_MAX; tries += 1) {
        const next = withOneMore(known, manner);
        const sent = countOf(next);
        try {
          const stored = countOf(yield* configMaps.update(next));
          deeds.push({ who, what: 'wrote', sent, stored });
          return;
        } catch (error) {
          if (!(error instanceof ApiError && isConflict(error))) throw error;
          deeds.push({ who, what: 'refused', sent, code: error.code });
        }
        if (manner === 'careful') known = yield* read();
      }
    });
  };
}

/** Simulates two clients, A and B, that each increment the same counter.
 *  `order` interleaves their operations: 'ABAB' means two reads, then two
 *  writes. */
export function playTurnstiles(
  order: string, manner: WriteMode,
): readonly Operation[] {
  const deeds: Operation[] = [];
  createCluster({
    nodes: 0,
    slots: {
      'controllers/purser': purser,
      'controllers/turnstile-a': turnstile('A', order, manner, deeds),
      'controllers/turnstile-b': turnstile('B', order, manner, deeds),
    },
  }).run((order.length + 1) * MOVE_MS);
  return deeds;
}
