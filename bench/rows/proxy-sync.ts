// Measures main-thread time from the start of kube-proxy until the node's
// kernel has all rules. This covers listing Services and EndpointSlices,
// building and validating the rules, and recording them in the simulation's
// event log.

import { cpuMs } from '../cpu.ts';
import type { Row } from '../row.ts';
import { expectWritten, manyServices } from '../proxy-workload.ts';

const AIM_MS = 50;

export const row: Row = {
  title: '1,000 Services with 10,000 endpoints are synced',
  unit: 'ms',
  ours() {
    const cluster = manyServices();
    const since = cluster.journal.length;
    const ms = cpuMs(() => {
      void cluster.replace('kube-proxy/node-1');
      cluster.run(200);
    });
    expectWritten(cluster, since, 1_000);
    return ms;
  },
  opponent: { name: 'aim', measure: () => AIM_MS },
};
