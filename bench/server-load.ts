// A load test for `clusterwright cluster`, run in a separate process: 1,000
// ConfigMaps of 2 kB, one watch on each, and a stream of requests in which
// every fifth is an update.

import assert from 'node:assert/strict';
import { globalAgent } from 'node:https';
import { setTimeout as sleep } from 'node:timers/promises';
import { ask, open } from '../tests/harness/https-client.ts';
import type { Target } from '../tests/harness/https-client.ts';
import { serveInProcess } from '../tests/harness/server-process.ts';

const OBJECTS = 1_000;
const PATH = '/api/v1/namespaces/default/configmaps';
const PER_SECOND = 2_000;
const CLIENTS = 20;
const WRITE_EVERY = 5;
const WARM_UP = 6_000;
const REQUESTS = 10_000;

export interface Load {
  /** The server's CPU time per request, in microseconds. */
  readonly cpuMicros: number;
  readonly getP99Ms: number;
  /** Requests answered per second. At most 2,000 per second are sent. */
  readonly perSecond: number;
}

export async function underLoad(args: readonly string[] = []): Promise<Load> {
  const server = await serveInProcess(args);
  try {
    const events = await watchAll(server);
    await send(server, 0, WARM_UP);
    const cpu = await reading(server, 'process_cpu_seconds_total');
    const start = performance.now();
    const times = await send(server, WARM_UP, REQUESTS);
    const seconds = (performance.now() - start) / 1000;
    const used = await reading(server, 'process_cpu_seconds_total') - cpu;
    await sleep(200);
    assert.equal(events(), OBJECTS + (WARM_UP + REQUESTS) / WRITE_EVERY);
    times.sort((a, b) => a - b);
    return {
      cpuMicros: used * 1e6 / REQUESTS,
      getP99Ms: times[Math.floor(times.length * 0.99)]!,
      perSecond: REQUESTS / seconds,
    };
  } finally {
    await server.end('SIGTERM');
  }
}

function configMap(index: number, round: number): object {
  return {
    metadata: { name: `map-${index}` },
    data: { text: `${round} `.padEnd(2_000, 'x') },
  };
}

/** Creates the ConfigMaps and watches each. Returns a function that gives the
 *  total number of watch events received so far. */
async function watchAll(server: Target): Promise<() => number> {
  let events = 0;
  for (let i = 0; i < OBJECTS; i += 1) {
    await ask(server, PATH, { body: configMap(i, -1) });
    const watch = await open(server,
      `${PATH}?watch=1&fieldSelector=metadata.name%3Dmap-${i}`);
    watch.on('error', () => {});
    watch.setEncoding('utf8').on('data', (text: string) => {
      events += text.split('\n').length - 1;
    });
  }
  globalAgent.maxFreeSockets = CLIENTS;
  return () => events;
}

/** Sends requests at the target rate, or as fast as the server responds if that
 *  is slower. Returns the latency of each GET, in milliseconds. */
async function send(
  server: Target,
  first: number,
  count: number,
): Promise<number[]> {
  const start = performance.now();
  const times: number[] = [];
  let next = 0;
  const client = async (): Promise<void> => {
    for (let i = next++; i < count; i = next++) {
      const early = start + i * 1000 / PER_SECOND - performance.now();
      if (early > 0) await sleep(early);
      const index = Math.floor(i / WRITE_EVERY) % OBJECTS;
      const isWrite = i % WRITE_EVERY === 0;
      const sentAt = performance.now();
      const { code } = await ask(server, `${PATH}/map-${index}`,
        isWrite ? { method: 'PUT', body: configMap(index, first + i) } : {});
      assert.equal(code, 200);
      if (!isWrite) times.push(performance.now() - sentAt);
    }
  };
  await Promise.all(Array.from({ length: CLIENTS }, client));
  return times;
}

async function reading(server: Target, name: string): Promise<number> {
  const { text } = await ask(server, '/metrics');
  return Number(new RegExp(`^${name} (.*)$`, 'm').exec(text)![1]);
}
