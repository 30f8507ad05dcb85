// Measures main-thread time to simulate an hour in an idle cluster that has a
// Service, so that every node runs a kube-proxy. There is no traffic.

import { cpuMs } from '../cpu.ts';
import { deploy, emptyCluster } from '../deployment.ts';
import type { Row } from '../row.ts';

const AIM_MS = 80;
const SERVICE = JSON.stringify({
  apiVersion: 'v1', kind: 'Service', metadata: { name: 'web' },
  spec: { selector: { app: 'web' }, ports: [{ port: 80 }] },
});

export const row: Row = {
  title: 'an idle hour of 3 nodes, 10 Pods and their Service',
  unit: 'ms',
  ours() {
    const cluster = emptyCluster(3);
    cluster.kubectl(['apply', '-f', '-'], SERVICE);
    deploy(cluster, 10);
    cluster.run('1m');
    return cpuMs(() => cluster.run('1h'));
  },
  opponent: { name: 'aim', measure: () => AIM_MS },
};
