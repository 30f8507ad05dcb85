// Tests trafficDistribution: the hints in EndpointSlices, and how requests are
// routed by them.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { IDLE, typedTo } from '../../../../harness/scenario-session.ts';

test('requests stay as near as trafficDistribution asks', async () => {
  const { type, pod } = await typedTo('two-zones seed=1');
  for (const node of ['node-1', 'node-2', 'node-4']) {
    await pod(node, `nodeName: ${node}, containers: [{name: app, `
      + 'image: registry.k8s.io/serve_hostname, '
      + 'readinessProbe: {tcpSocket: {port: 9376}, periodSeconds: 1}}]');
    await type(`kubectl label pod ${node} app=web --overwrite`);
  }
  await pod('beside', `nodeName: node-1, ${IDLE}`);
  await pod('apart', `nodeName: node-3, ${IDLE}`);
  await type('kubectl create service clusterip web --tcp=80:9376',
    'run for 9s');
  const prefer = (value: string | null): Promise<string> => type(
    `kubectl patch svc web -p '${
      JSON.stringify({ spec: { trafficDistribution: value } })}'`,
    'run for 2s', 'kubectl get endpointslices -l app=web '
      + '-o jsonpath={..hints.*[*].name}');
  const answers = async (from: string): Promise<string> => type(
    `kubectl exec ${from} -- sh -c 'for i in $(seq 30); do wget -qO- web; `
      + "done' | sort -u | xargs");
  const names = (text: string): string => text.split(' ').sort().join(' ');

  for (const value of ['PreferSameZone', 'PreferClose']) {
    assert.equal(names(await prefer(value)), 'a a b');
    assert.equal(await answers('beside'), 'node-1 node-2');
  }
  assert.equal(names(await prefer('PreferSameNode')),
    'a a b node-1 node-2 node-4');
  assert.equal(await answers('beside'), 'node-1');
  assert.equal(await answers('apart'), 'node-1 node-2');
  await type('probe readiness of node-1/app fails for 10s', 'run for 6s');
  assert.equal(names(await prefer('PreferSameNode')), 'a b node-2 node-4');
  assert.equal(await answers('beside'), 'node-2');
  await type('run for 10s');
  assert.equal(await prefer(null), '');
  assert.equal(await answers('beside'), 'node-1 node-2 node-4');
});
