// Measures the p99 latency of GET requests while the client sends 2,000
// requests per second. The client needs a CPU core of its own.

import type { Row } from '../row.ts';
import { underLoad } from '../server-load.ts';

const AIM_MS = 20;

export const row: Row = {
  title: 'p99 of a served get, at 2,000 requests a second',
  unit: 'ms',
  rounds: 1,
  ours: async () => (await underLoad()).getP99Ms,
  opponent: { name: 'aim', measure: () => AIM_MS },
};
