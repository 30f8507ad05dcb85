// The test model of upstream's NetworkPolicy e2e tests: Pods a, b and c in each
// of the namespaces x, y and z, all trying to reach one another.

import assert from 'node:assert/strict';
import { createCluster } from '@clusterwright/engine';
import type { Cluster, v1 } from '@clusterwright/engine';

export const PODS = ['x', 'y', 'z'].flatMap((namespace) =>
  ['a', 'b', 'c'].map((name) => `${namespace}/${name}`));
export const PORTS = [80, 81] as const;
export const PROTOCOLS = ['TCP', 'UDP'] as const;

export interface Policy {
  readonly namespace?: string;
  readonly spec: object;
}

export function podOf(key: string, labels: object = {}): object {
  const [namespace, name] = key.split('/');
  const ports = PORTS.flatMap((port) => PROTOCOLS.map((protocol) => ({
    name: `serve-${port}-${protocol.toLowerCase()}`, containerPort: port,
    protocol,
  })));
  return {
    apiVersion: 'v1', kind: 'Pod',
    metadata: { namespace, name, labels: { pod: name, ...labels } },
    spec: { containers: [{ name: 'c', image: 'agnhost:2', ports }] },
  };
}

export class PolicyModel {
  readonly cluster: Cluster = createCluster({ nodes: 3 });

  constructor() {
    this.apply(['x', 'y', 'z'].map((name) => ({
      apiVersion: 'v1', kind: 'Namespace',
      metadata: { name, labels: { ns: name } },
    })));
    this.cluster.run('1s');
    this.apply(PODS.map((key) => podOf(key)));
    assert.ok(this.cluster.runUntil('converged'));
  }

  /** Runs kubectl, then gives the network policy agents time to observe the
   *  change. */
  kubectl(line: string, input = ''): void {
    const run = this.cluster.kubectl(line.split(' '), input);
    this.cluster.runUntil(() => run.result !== undefined);
    assert.equal(run.result?.stderr, '');
    this.cluster.run('50ms');
  }

  apply(items: readonly object[]): void {
    this.kubectl('apply -f -',
      JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
  }

  /** Replaces all NetworkPolicies with the given ones. */
  enforce(policies: readonly Policy[]): void {
    this.kubectl('delete networkpolicies --all --all-namespaces');
    if (policies.length === 0) return;
    this.apply(policies.map(({ namespace = 'x', spec }, at) => ({
      apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy',
      metadata: { namespace, name: `policy-${at}` }, spec,
    })));
  }

  pod(key: string): v1.Pod {
    return this.cluster.object<v1.Pod>('pods', key)!;
  }

  /** Returns the pairs of Pods whose connections are dropped, such as 'x/a
   *  y/b'. */
  dropped(port: number, protocol = 'TCP', pods = PODS): readonly string[] {
    const { kernel } = this.cluster;
    const outcomes = new Map<string, string>();
    const pairs = pods.flatMap((from) => pods.map((to) => `${from} ${to}`));
    for (const pair of pairs) {
      const [from = '', to = ''] = pair.split(' ');
      const host = this.pod(to).status.podIP;
      const request = { host, port, protocol, timeoutMs: 20 };
      void kernel.ask(`shim/${this.pod(from).spec.nodeName}`,
        { fromPod: from, request }, (answer) => {
          assert.ok(answer.ok);
          outcomes.set(pair, (answer.value as { outcome: string }).outcome);
        });
    }
    this.cluster.run('30ms');
    for (const pair of pairs) assert.match(outcomes.get(pair)!, /ok|timeout/);
    return pairs.filter((pair) => outcomes.get(pair) === 'timeout');
  }
}
