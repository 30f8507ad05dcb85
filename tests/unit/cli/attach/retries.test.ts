// Tests when `clusterwright attach` retries a request after an error response
// or a broken connection.

import assert from 'node:assert/strict';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { text } from 'node:stream/consumers';
import { test } from 'node:test';
import { ApiWire } from '../../../../cli/attach/api-wire.ts';
import { Connection } from '../../../../cli/attach/connection.ts';
import type { Outcome } from '../../../../engine/kernel/host-call.ts';
import {
  LoopbackServer, loopback,
} from '../../../harness/loopback-server.ts';

const PODS = { group: '', version: 'v1', resource: 'pods' };
const READ = { ...PODS, verb: 'list' };
const WRITE = {
  ...PODS, verb: 'create', namespace: 'ferry', body: { kind: 'Pod' },
};
const WATCH = { ...PODS, verb: 'watch' };
const EVENT = '{"type":"ADDED","object":{"metadata":{"resourceVersion":"1"}}}';

/** The server's reaction to one request: a status code with an optional
 *  Retry-After, or breaking the connection. */
type Act = readonly [code: number, retryAfter?: string] | 'break';

interface Played {
  readonly outcome: unknown;
  /** The request bodies that the server received. */
  readonly bodies: readonly string[];
  readonly delivered: number;
}

/** Sends a request to a server that reacts with `acts` in order, repeating the
 *  last one. */
async function play(
  request: { readonly verb: string },
  acts: readonly Act[],
  timeoutMs = 30_000,
): Promise<Played> {
  const bodies: string[] = [];
  const answer = async (
    asked: IncomingMessage,
    response: ServerResponse,
  ): Promise<void> => {
    const act = acts[Math.min(bodies.length, acts.length - 1)]!;
    bodies.push(await text(asked));
    if (act === 'break') return void response.destroy();
    const [code, after] = act;
    const headers = after === undefined ? {} : { 'Retry-After': after };
    response.writeHead(code, headers)
      .end(code === 200 ? `${EVENT}\n` : '{"kind":"Status","message":"busy"}');
  };
  const server = await LoopbackServer.serve((i, o) => void answer(i, o));
  const wire = new ApiWire({
    connection: new Connection({
      url: new URL(server.url),
      context: '', cluster: '', user: '', isChecked: true,
      options: () => Promise.resolve({ ca: loopback('ca.crt') }),
      renew: () => Promise.resolve(false),
      close() {},
    }, 'test'),
    slot: 'test', isDry: false,
    rights: [{ ...PODS, verbs: ['list', 'watch', 'create'] }],
    observer: { answered() {}, saw() {} },
    turnstile: () => Promise.resolve(), now: () => 0,
  });
  let outcome: Outcome | undefined;
  let delivered = 0;
  try {
    if (request.verb === 'watch') {
      await wire.watch({ api: request }, { timeoutMs }, {
        opened: (opened) => {
          outcome = opened;
          return Promise.resolve();
        },
        deliver: (items) => {
          delivered += items.length;
          return Promise.resolve();
        },
      });
    } else {
      outcome = await wire.call({ api: request }, { timeoutMs });
    }
  } finally {
    server.close();
  }
  assert.ok(outcome !== undefined);
  const { reason, kernel } = (outcome.ok ? {} : outcome.error) as {
    readonly reason?: string; readonly kernel?: string;
  };
  return { outcome: outcome.ok || (reason ?? kernel), bodies, delivered };
}

test('what the server wants later comes later, with its body', async () => {
  for (const code of [429, 500, 503, 504]) {
    const { outcome, bodies } = await play(WRITE, [[code, '0'], [200]]);
    assert.equal(outcome, true, String(code));
    assert.deepEqual(bodies, ['{"kind":"Pod"}', '{"kind":"Pod"}']);
  }
});

test('a watch comes later, too', async () => {
  const { outcome, bodies, delivered }
    = await play(WATCH, [[429, '0'], [500, '0'], [200]]);
  assert.equal(outcome, true);
  assert.equal(bodies.length, 3);
  assert.equal(delivered, 1);
});

test('an answer is final that names no time, or not such a code', async () => {
  const final: readonly (readonly [Act, string])[] = [
    [[500], 'InternalError'],
    [[503, 'Wed, 21 Oct 2015 07:28:00 GMT'], 'ServiceUnavailable'],
    [[409, '0'], 'AlreadyExists'],
  ];
  for (const [act, reason] of final) {
    const { outcome, bodies } = await play(WRITE, [act]);
    assert.equal(outcome, reason);
    assert.equal(bodies.length, 1);
  }
});

test('ten retries are enough, and none comes after the time-out', async () => {
  const often = await play(READ, [[429, '0']]);
  assert.equal(often.outcome, 'TooManyRequests');
  assert.equal(often.bodies.length, 11);
  const late = await play(READ, [[429, '60']]);
  assert.equal(late.outcome, 'TooManyRequests');
  assert.equal(late.bodies.length, 1);
});

test('a connection that broke is told', async () => {
  for (const request of [READ, WRITE, WATCH]) {
    const { outcome, bodies } = await play(request, ['break', [200]]);
    assert.equal(outcome, 'reset');
    assert.equal(bodies.length, 1);
  }
});
