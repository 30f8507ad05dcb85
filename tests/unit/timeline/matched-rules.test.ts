// Tests which lines of a node's proxy rules a request trace shows.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { NodeRules, traceRequest } from '@clusterwright/engine';
import type { UsersRequest } from '@clusterwright/engine';
import { WebCluster } from '../../harness/web-cluster.ts';

/** Sends one request through node-1 and returns the proxy rules that its trace
 *  shows. Checks that each of them appears in node-1's full rule dump. */
function linesOf(web: WebCluster, request: Partial<UsersRequest> = {}): string {
  const { index } = web.ask({ through: 'node-1', ...request });
  const rules = new NodeRules('node-1');
  for (const entry of web.cluster.entries()) rules.read(entry);
  const lines = traceRequest(web.cluster.entries(), index).steps
    .flatMap((step) => step.lines ?? []);
  for (const line of lines) assert.ok(rules.text().includes(line), line);
  return lines.join('\n');
}

function assertLines(text: string, ...patterns: readonly string[]): void {
  assert.match(text, new RegExp(`^.*${patterns.join('.*\n.*')}.*$`));
}

const ONE = { replicas: 1, pod: { nodeName: 'node-2' } };
const LOCAL = { type: 'NodePort', externalTrafficPolicy: 'Local' };
const AFFINITY = { sessionAffinity: 'ClientIP' };

test('iptables shows each chance up to the one that chose', () => {
  const web = new WebCluster();
  const seen = new Set<number>();
  for (let i = 0; i < 15; i += 1) {
    const lines = linesOf(web).split('\n');
    const { endpoint } = web.routed().at(-1)!;
    const ip = web.pods().find(({ metadata }) => metadata.name === endpoint)
      ?.status?.podIP;
    assert.match(lines[0]!, /^-A KUBE-SERVICES .* -j KUBE-SVC-/);
    assert.match(lines[1]!, /--probability 0\.33333333349/);
    assert.ok(lines.at(-2)!.includes(`-> ${ip}:80`));
    assert.ok(lines.at(-1)!.endsWith(`--to-destination ${ip}:80`));
    seen.add(lines.length);
  }
  assert.deepEqual([...seen].sort(), [3, 4, 5]);
});

test('a known client meets no chance', () => {
  const expected = {
    iptables: ['KUBE-SERVICES', '--rcheck --seconds 10800', '--set .* DNAT'],
    nftables: ['goto service-', 'ip saddr @affinity-', 'update @', 'dnat to'],
    ipvs: ['rr persistent 10800', '-> .* Masq'],
  };
  for (const [mode, patterns] of Object.entries(expected)) {
    const web = new WebCluster({ mode, service: AFFINITY });
    linesOf(web);
    assertLines(linesOf(web), ...patterns);
  }
});

test('a node port under the policy Local drops strangers, and not Pods', () => {
  const expected = {
    iptables: [
      ['KUBE-NODEPORTS', 'has no local endpoints.* DROP'],
      ['KUBE-NODEPORTS', 'pod traffic', 'KUBE-SVC-.*KUBE-SEP-', 'DNAT'],
    ],
    nftables: [
      ['goto external-', ': drop'],
      ['goto external-', 'short-circuit pod', 'numgen random mod 1'],
    ],
  };
  for (const [mode, [outside = [], inside = []]] of Object.entries(expected)) {
    const ports = [{ port: 80, nodePort: 30_080 }];
    const web = new WebCluster({ mode, ...ONE, service: { ...LOCAL, ports } });
    web.must('run a --image=nginx:1.27');
    web.cluster.run('10s');
    assertLines(linesOf(web), ...outside);
    web.cluster.tell('traffic', {
      traffic: 'a', fromPod: 'default/a', host: '10.200.1.1', port: 30_080,
      once: true,
    });
    web.cluster.run('1s');
    const { steps } = traceRequest(
      web.cluster.entries(), web.routed().at(-1)!.index);
    assertLines(steps.flatMap(({ lines = [] }) => lines).join('\n'), ...inside);
  }
});

test('a refusal has the line that refuses', () => {
  assertLines(linesOf(new WebCluster({ replicas: 0 })), '-j REJECT');
  const web = new WebCluster({ mode: 'nftables', replicas: 0 });
  assertLines(linesOf(web), 'goto reject-chain');
  assertLines(linesOf(web, { port: 81 }), 'invalid ports of ClusterIPs');
});

test('a client outside of the source ranges meets the firewall', () => {
  const expected = {
    iptables: ['-j KUBE-FW-', 'will be dropped', 'KUBE-PROXY-FIREWALL .* DROP'],
    nftables: ['goto firewall-', 'ip saddr != 172.16.0.0/12 drop'],
  };
  for (const [mode, patterns] of Object.entries(expected)) {
    const web = new WebCluster({
      mode, ...ONE, service: {
        type: 'LoadBalancer', loadBalancerSourceRanges: ['172.16.0.0/12'],
      },
    });
    web.must('patch service web --subresource=status --type=merge -p '
      + '{"status":{"loadBalancer":{"ingress":[{"ip":"203.0.113.5"}]}}}');
    web.cluster.run('2s');
    assertLines(linesOf(web), ...patterns);
  }
});
