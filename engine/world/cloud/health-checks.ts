// Health checks of the load balancers: they need neither the provider's API nor
// Kubernetes, and so notice a lost machine long before both.
// Upstream: a balancer's probes of kube-proxy's port 10256, or of a Service's
// healthCheckNodePort. Different: a check is no packet, and takes no time.

import type { Millis, NodeName } from '../../machinery/api/meta.ts';
import type { ComponentContext, Recording }
  from '../../machinery/contract/component.ts';
import type { Balancer, Balancers, Health } from './balancers.ts';

const CHECK_MS: Millis = 5_000;
/** Number of checks in a row that change a verdict. */
const THRESHOLD = 2;

/** Tells whether the node answers a check of this balancer with 200. */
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

/** Notes one check's result, and tells whether the verdict is another now. The
 *  first check of a node counts by itself. */
function changes(health: Health, isWell: boolean): boolean {
  health.doubts = isWell === health.isHealthy ? 0 : health.doubts + 1;
  if (health.isHealthy !== undefined && health.doubts < THRESHOLD) return false;
  health.isHealthy = isWell;
  health.doubts = 0;
  return true;
}
