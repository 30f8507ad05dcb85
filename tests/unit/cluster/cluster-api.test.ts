// Tests the Cluster methods that calling code uses to send requests to
// components, and their error messages for invalid input.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspect } from 'node:util';
import { createCluster } from '@clusterwright/engine';
import type { Cluster, EntryOf } from '@clusterwright/engine';

const cluster = createCluster({ nodes: 2 });

for (const [component, request, message] of [
  ['shim/node-1', { exti: 'web' },
    /^expected \{ exit, code \} or .* for shim\/node-1, found \{ exti \}$/],
  ['shim/node-1', { exit: 'web', kode: 1 },
    'expected { exit, code } for shim/node-1, found "kode"'],
  ['kubelet/node-1', { failProbe: 'web', kind: 'readiness' },
    'expected { delayRenewals } for kubelet/node-1, found { failProbe, kind }'
      + ', which is for shim'],
  ['registry', { imag: 'x' }, /^expected \{ image, .* found \{ imag \}$/],
  ['traffic', 'web', /for traffic, found web$/],
] as const) {
  test(`${component} does not take ${JSON.stringify(request)}`, () => {
    assert.throws(() => cluster.tell(component, request), { message });
  });
}

test('wrong arguments from JavaScript are refused in a sentence', () => {
  const typed = cluster.kubectl as unknown as (line: string) => void;
  assert.throws(() => typed.call(cluster, 'get pods'), {
    message: "expected kubectl(['get', 'pods']) or shell('kubectl get pods'), "
      + 'found "get pods"',
  });
  assert.throws(() => createCluster({ node: 3 } as object), {
    message: /^expected one of the options nodes, seed, .*, found "node"$/,
  });
});

test('a failed assertion prints a cluster in a line', () => {
  assert.match(inspect(cluster, { depth: Infinity }),
    /^RunningCluster \{ bootEnd: \d+ \}$/);
});

function outcomes(of: Cluster): ReadonlySet<string> {
  const routed = [...of.entries()].filter((entry) => entry.kind === 'routed');
  return new Set((routed as EntryOf<'routed'>[]).map(({ outcome }) => outcome));
}

for (const line of [
  'while true; do kubectl get ns default -o name; sleep 5; done',
  'kubectl get ns default -o name --watch; echo more',
  'kubectl get ns default -o name | while true; do sleep 1; done',
]) {
  test(`Ctrl-C ends ${line}`, () => {
    const run = cluster.shell(line);
    const codeNow = () => run.result?.code;
    cluster.run('7s');
    assert.equal(codeNow(), undefined);
    run.interrupt();
    cluster.run('1s');
    assert.equal(codeNow(), 130);
    assert.equal(run.printed.includes('more'), false);
  });
}

test('users of a Service need no more than its name', () => {
  cluster.shell('kubectl create deployment web --image=nginx --port=80'
    + ' && kubectl expose deployment web');
  cluster.run('10s');
  cluster.tell('traffic', { traffic: 'users', to: 'default/web' });
  cluster.tell('traffic', { traffic: 'more', to: 'default/web', rate: 500 });
  cluster.run('10s');
  assert.deepEqual([...outcomes(cluster)], ['ok']);
});
