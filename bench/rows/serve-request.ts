// Measures the server's CPU time per request, including TLS and watch events.
// At 500 µs per request, one core serves 2,000 requests per second.

import type { Row } from '../row.ts';
import { underLoad } from '../server-load.ts';

const AIM_MICROS = 500;

export const row: Row = {
  title: 'a served request of 2 kB, beside 1,000 watches',
  unit: 'us',
  rounds: 1,
  ours: async () => (await underLoad()).cpuMicros,
  opponent: { name: 'aim', measure: () => AIM_MICROS },
};
