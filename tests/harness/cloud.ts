// A test cluster with a cloud provider, and a Service `web` backed by three
// Pods, one on each node.

import type { EntryOf, v1 } from '@clusterwright/engine';
import { WebCluster } from './web-cluster.ts';
import type { Web } from './web-cluster.ts';

export class CloudCluster extends WebCluster {
  /** Creates the cluster and runs it until the Service's load balancer exists.
   *  `service` can override the Service's type. */
  constructor({ service, ...web }: Web = {}) {
    super({
      cloud: 'cumulus', service: { type: 'LoadBalancer', ...service }, ...web,
    });
    this.cluster.run('25s');
  }

  node(name: string): v1.Node | undefined {
    return this.cluster.object<v1.Node>('nodes', name);
  }

  taints(name: string): readonly string[] {
    return (this.node(name)?.spec.taints ?? [])
      .map(({ key }) => key.slice(key.indexOf('/') + 1));
  }

  service(name = 'web'): v1.Service | undefined {
    return this.cluster.object<v1.Service>('services', `default/${name}`);
  }

  address(name = 'web'): string | undefined {
    const [first] = this.service(name)?.status.loadBalancer?.ingress ?? [];
    return first?.ip ?? first?.hostname;
  }

  /** Returns the cloud provider's responses to all calls of the operation `op`
   *  since t = 0. */
  answers(op: string): readonly EntryOf<'cloud'>[] {
    return [...this.cluster.entries()].flatMap((entry) =>
      (entry.kind === 'cloud' && entry.op === op && entry.at >= 0
        ? [entry] : []));
  }

  /** Returns the Events about the named object, each as "Reason: message". */
  events(name: string): readonly string[] {
    return this.cluster.objects<v1.Event>('events')
      .filter(({ involvedObject }) => involvedObject.name === name)
      .map(({ reason, message }) => `${reason}: ${message}`);
  }

  /** Advances time until a new Pod is created, and returns the elapsed
   *  seconds. */
  secondsUntilNewPod(): number {
    const { cluster } = this;
    const from = cluster.now;
    const known = new Set(this.pods().map(({ metadata }) => metadata.uid));
    cluster.runUntil(() =>
      this.pods().some(({ metadata }) => !known.has(metadata.uid)));
    return (cluster.now - from) / 1_000;
  }
}
