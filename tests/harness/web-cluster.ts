// A test cluster with a Service `web` backed by nginx Pods, and methods to send
// it requests and inspect their outcomes.

import assert from 'node:assert/strict';
import type { ClusterOptions, EntryOf, NetworkHop, UsersRequest, v1 }
  from '@clusterwright/engine';
import { Shell } from '../unit/kubectl/run.ts';

export type Routed = EntryOf<'routed'>;
export type RuleHop = Extract<NetworkHop, { hop: 'rule' }>;

export const MODES = ['iptables', 'nftables', 'ipvs'] as const;

export interface Web extends ClusterOptions {
  readonly mode?: string;
  readonly replicas?: number;
  /** Extra fields of the Service's spec, besides the selector and the port. */
  readonly service?: object;
  /** Extra fields of the Pod spec and, below, of its container. */
  readonly pod?: object;
  readonly container?: object;
}

export class WebCluster extends Shell {
  constructor({ mode = 'iptables', ...web }: Web = {}) {
    const { replicas = 3, service, pod, container, ...options } = web;
    super({ nodes: 3, flags: { '*': { 'proxy-mode': mode } }, ...options });
    const labels = { app: 'web' };
    const containers = [{ name: 'web', image: 'nginx:1.27', ...container }];
    this.must('apply -f -', JSON.stringify({
      apiVersion: 'v1', kind: 'List',
      items: [{
        apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'web' },
        spec: {
          replicas, selector: { matchLabels: labels },
          template: { metadata: { labels }, spec: { containers, ...pod } },
        },
      }, {
        apiVersion: 'v1', kind: 'Service', metadata: { name: 'web' },
        spec: { selector: labels, ports: [{ port: 80 }], ...service },
      }],
    }));
    this.cluster.run('15s');
  }

  must(line: string, input = ''): void {
    const { code, stderr } = this.run(line, input);
    assert.equal(code, 0, stderr);
  }

  pods(): readonly v1.Pod[] {
    return this.cluster.objects<v1.Pod>('pods')
      .filter(({ metadata }) => metadata.labels?.['app'] === 'web');
  }

  /** Starts a stream of simulated user requests to the Service `web`, or
   *  changes its settings. */
  send(request: Partial<UsersRequest> = {}): void {
    this.cluster.tell('traffic',
      { traffic: 'shop', to: 'default/web', ...request });
  }

  /** Advances time, and returns the requests that both started and finished in
   *  that period. */
  during(time: string | number): readonly Routed[] {
    const from = this.cluster.now * 1_000;
    this.cluster.run(time);
    return this.routed().filter(({ sentAt }) => sentAt >= from);
  }

  /** Sends one request and waits for its outcome. */
  ask(request: Partial<UsersRequest> = {}): Routed {
    this.send({ ...request, once: true });
    this.cluster.run(1_200);
    return this.routed().at(-1)!;
  }

  routed(): readonly Routed[] {
    return [...this.cluster.entries()]
      .filter((entry) => entry.kind === 'routed');
  }
}

export function ruleOf({ hops }: Routed): RuleHop | undefined {
  return hops.find((hop) => hop.hop === 'rule');
}

/** Returns the distinct values of a field across the requests, sorted. */
export function distinct(
  requests: readonly Routed[],
  field: 'outcome' | 'endpoint',
): readonly (string | undefined)[] {
  return [...new Set(requests.map((request) => request[field]))].sort();
}
