// The cloud load balancers' health checks. They run independently of the cloud
// API and of Kubernetes, so they detect a failed node long before either of
// those does.
// Upstream: a load balancer's probes of kube-proxy's port 10256, or of a
// Service's healthCheckNodePort. In the simulation, checks send no packets and
// take no time.

import type { Millis, NodeName } from '../../machinery/api/meta.ts';
import type { ComponentContext, Recording }
  from '../../machinery/contract/component.ts';
import type { Balancer, Balancers, Health } from './load-balancers.ts';

const CHECK_MS: Millis = 5_000;
/** The number of consecutive checks needed to change a node's health state. */
const THRESHOLD = 2;

/** Returns whether the node answers this load balancer's health check with
 *  200. */
export type Probe = (node: NodeName, balancer: Balancer) => boolean;

export function healthChecks(
  { clock, spawn, record }: ComponentContext & Recording,
  balancers: Balancers,
  probe: Probe,
): void {
  const check = (balancer: Balancer): void => {
    for (const [node, health] of balancer.targets) {
      if (!changes(health, probe(node, balancer))) continue;
      record({
        kind: 'cloud', op: 'healthCheck', target: balancer.service,
        result: 'ok',
        detail: `${node} ${health.isHealthy ? 'healthy' : 'unhealthy'}`,
      });
    }
  };
  spawn('checking', function* () {
    for (;;) {
      yield* clock.sleep(CHECK_MS, { idle: true });
      for (const balancer of balancers.list()) check(balancer);
    }
  });
}

/** Records a check result and returns whether the node's health state changed.
 *  A node's first check sets the state immediately. */
function changes(health: Health, isWell: boolean): boolean {
  health.doubts = isWell === health.isHealthy ? 0 : health.doubts + 1;
  if (health.isHealthy !== undefined && health.doubts < THRESHOLD) return false;
  health.isHealthy = isWell;
  health.doubts = 0;
  return true;
}
