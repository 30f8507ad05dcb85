// Measures main-thread time for changing one of 10,000 endpoints, from the
// EndpointSlice write until the node's kernel has the new rule.

import { cpuMs } from '../cpu.ts';
import type { Row } from '../row.ts';
import { CHANGE_MS, expectWritten, manyServices } from '../proxy-workload.ts';

const AIM_MS = 1;
const CHANGES = 200;

export const row: Row = {
  title: 'one of 10,000 endpoints changes',
  unit: 'ms',
  ours() {
    const cluster = manyServices();
    const since = cluster.journal.length;
    const ms = cpuMs(() => cluster.run((CHANGES + 1) * CHANGE_MS));
    expectWritten(cluster, since, CHANGES);
    return ms / CHANGES;
  },
  opponent: { name: 'aim', measure: () => AIM_MS },
};
