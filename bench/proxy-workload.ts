// The workload of the kube-proxy benchmarks: 1,000 Services with ten endpoints
// each on a one-node cluster. A custom controller writes the EndpointSlices
// directly, so no Pods have to run.

import { createCluster } from '@clusterwright/engine';
import type { Cluster, Component } from '@clusterwright/engine';

const SERVICES = 1_000;
const ENDPOINTS = 10;
/** The time between endpoint changes. It is long enough for kube-proxy's pause
 *  between syncs to end. */
export const CHANGE_MS = 1_100;
/** The simulated time at which the custom controller starts changing
 *  endpoints. */
const CHANGES_FROM_MS = 600_000;

function slice(number: number, isFirstReady: boolean) {
  const name = `web-${number}`;
  return {
    metadata: {
      name, namespace: 'default',
      labels: { 'kubernetes.io/service-name': name },
    },
    addressType: 'IPv4', ports: [{ name: '', port: 8080 }],
    endpoints: Array.from({ length: ENDPOINTS }, (_, place) => {
      const nth = number * ENDPOINTS + place;
      return {
        addresses: [`10.244.${2 + (nth >> 7)}.${2 + (nth & 127)}`],
        conditions: { ready: place > 0 || isFirstReady },
      };
    }),
  };
}

const writer: Component = (ctx) => ctx.spawn('write', function* () {
  const { client, clock } = ctx;
  for (let number = 0; number < SERVICES; number += 1) {
    yield* client.services.create({
      metadata: { name: `web-${number}`, namespace: 'default' },
      spec: { ports: [{ port: 80 }] },
    });
    yield* client.endpointSlices.create(slice(number, true));
  }
  yield* clock.sleep(CHANGES_FROM_MS - clock.now());
  for (let number = 0; number < SERVICES; number += 1) {
    yield* client.endpointSlices.update(slice(number, false));
    yield* clock.sleep(CHANGE_MS);
  }
});

/** Returns a cluster with all kube-proxy rules written, just before the first
 *  endpoint change. */
export function manyServices(): Cluster {
  const cluster = createCluster({ slots: { 'controllers/writer': writer } });
  cluster.run(CHANGES_FROM_MS - CHANGE_MS);
  return cluster;
}

/** Throws unless kube-proxy has written rules for at least `count` Service
 *  ports since index `since` of the journal (the simulation's event log). */
export function expectWritten(
  cluster: Cluster,
  since: number,
  count: number,
): void {
  let written = 0;
  for (const entry of cluster.journal.entries(since)) {
    if (entry.kind === 'rules') written += entry.change.put.length;
  }
  if (written < count) throw new Error(`${written} of ${count} were written`);
}
