// The NetworkPolicy agent watches policies, Pods and Namespaces, and keeps its
// node's packet filters up to date. Kubernetes itself only stores policies.
// Enforcing them is the network plugin's job.
// Upstream: Calico's Felix, or kube-network-policies. Unlike those, this agent
// starts only when the cluster gets its first NetworkPolicy, and rewrites all
// filters on every change.

import type { Process } from '../../kernel/process.ts';
import { isEqual } from '../../machinery/api/equal.ts';
import { isApiError } from '../../machinery/api/errors.ts';
import type { ApiObject, Millis } from '../../machinery/api/meta.ts';
import { isFinished } from '../../machinery/api/pods.ts';
import { namespaces, networkpolicies, pods }
  from '../../machinery/api/resource.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import { BoundedFrequencyRunner }
  from '../../machinery/workqueue/bounded-frequency-runner.ts';
import type { ComponentContext } from '../../machinery/contract/component.ts';
import type { Informer } from '../../machinery/cache/informer.ts';
import { filtersOf } from './filters.ts';
import type { Firewall } from './firewall.ts';

export interface NetworkPolicyContext extends ComponentContext {
  readonly firewall: Firewall;
}

/** The minimum pause between syncs. Creating a Pod sandbox takes much longer,
 *  so a new Pod's filter is installed before the Pod starts. */
const PAUSE_MS: Millis = 10;
/** The resync interval, which restores the filters if the node has lost
 *  them. */
const RESYNC_MS: Millis = 90_000;

export function networkPolicyAgent(ctx: NetworkPolicyContext): void {
  const node = ctx.name.slice(ctx.name.indexOf('/') + 1);
  const runner = new BoundedFrequencyRunner(ctx.clock, PAUSE_MS);
  const heed = <T extends ApiObject>(
    informer: Informer<T>,
    partOf: (object: T) => unknown,
  ): Informer<T> => {
    informer.onAdd(() => runner.ask());
    informer.onDelete(() => runner.ask());
    informer.onUpdate((before, after) => {
      if (!isEqual(partOf(before), partOf(after))) runner.ask();
    });
    return informer;
  };
  const policies = heed(ctx.informer(networkpolicies), ({ spec }) => spec);
  const spaces = heed(ctx.informer(namespaces), (one) => one.metadata.labels);
  const all = heed(ctx.informer(pods), selectedBy);

  function* sync(): Process {
    try {
      yield* ctx.firewall.replace(filtersOf({
        policies: policies.list(), pods: all.list(),
        labelsOf: (name) => spaces.get(name)?.metadata.labels,
      }, node));
    } catch (error) {
      // Ignore an unreachable node, because it has no running Pods to protect.
      if (!isApiError(error)) throw error;
    }
  }

  ctx.spawn('sync', function* () {
    for (const informer of [policies, spaces, all]) yield* informer.synced;
    yield* runner.loop(sync);
  });
  ctx.spawn('resync', function* () {
    for (;;) {
      yield* ctx.clock.sleep(RESYNC_MS, { idle: true });
      runner.ask();
    }
  });
}

/** Returns the Pod fields that can change and that affect the filters. */
function selectedBy(pod: v1.Pod): unknown {
  const { metadata: { uid, labels }, spec, status } = pod;
  return [uid, labels, spec.nodeName, status?.podIP, isFinished(pod)];
}
