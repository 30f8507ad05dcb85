// Tests that invalid IP addresses, CIDR ranges and load balancer fields are
// rejected with upstream's messages.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Shell } from '../../../kubectl/run.ts';

const BALANCED = { type: 'LoadBalancer', externalTrafficPolicy: 'Local' };

function service(spec: object): string {
  return JSON.stringify({
    apiVersion: 'v1', kind: 'Service', metadata: { name: 'web' },
    spec: { ports: [{ port: 80 }], ...spec },
  });
}

test('a new Service is held to its ranges', () => {
  const shell = new Shell();
  const sources = (range: string): object =>
    ({ ...BALANCED, loadBalancerSourceRanges: [range] });
  for (const [spec, words] of [
    [{ externalIPs: ['010.0.0.1'] }, /must not have leading 0s/],
    [{ externalIPs: ['224.0.0.1'] }, /link-local multicast range/],
    [sources('10.0.0.0'), /SourceRanges\[0\].*valid CIDR value/],
    [sources('10.0.0.0/08'), /leading 0s in IP or prefix length/],
    [{ ...BALANCED, healthCheckNodePort: 80 },
      /Internal error occurred: failed to allocate requested HealthCheck/],
    [{ externalIPs: ['192.0.2.1'] }, /spec.externalIPs is deprecated/],
  ] as const) assert.match(shell.say('create -f -', service(spec)), words);
});

test('a balancer keeps its class and the port of its health check', () => {
  const shell = new Shell();
  shell.run('create -f -', service({
    ...BALANCED, healthCheckNodePort: 30100, loadBalancerClass: 'a.io/b',
  }));
  const patched = (change: object, more = ''): string =>
    shell.say(`patch service web ${more} -p '${JSON.stringify(change)}'`);
  assert.match(patched({ spec: { healthCheckNodePort: 30101 } }), /immutable/);
  assert.match(patched({ spec: { loadBalancerClass: 'a.io/c' } }),
    /may not change once set/);
  const ingress = [{ hostname: 'a.io', ipMode: 'VIP' }];
  assert.match(
    patched({ status: { loadBalancer: { ingress } } }, '--subresource=status'),
    /ipMode: Forbidden: may not be specified when `ip` is not set/);
  assert.match(patched({ spec: { selector: { a: 'b' } } }), /web patched/);
});

test('a search domain may have underscores, but not end with one', () => {
  const shell = new Shell();
  const said = (search: string): string =>
    shell.say(`run a --image=nginx '--overrides=${
      JSON.stringify({ spec: { dnsConfig: { searches: [search] } } })}'`);
  assert.match(said('a_.io'), /characters, '_', '-' or '.', and must start/);
  assert.match(said('_a.b_c.io'), /created/);
});
