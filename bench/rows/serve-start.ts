// Measures the time from starting `clusterwright cluster` until /readyz
// responds.

import assert from 'node:assert/strict';
import { ask } from '../../tests/harness/https-client.ts';
import { serveInProcess } from '../../tests/harness/server-process.ts';
import type { Row } from '../row.ts';

const AIM_MS = 1_000;

export const row: Row = {
  title: 'a served cluster of 3 nodes is ready',
  unit: 'ms',
  async ours() {
    const start = performance.now();
    const server = await serveInProcess([]);
    const { text } = await ask(server, '/readyz');
    const ms = performance.now() - start;
    await server.end('SIGTERM');
    assert.equal(text, 'ok');
    return ms;
  },
  opponent: { name: 'aim', measure: () => AIM_MS },
};
