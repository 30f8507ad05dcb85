// Runs the same commands with a real kubectl and the simulated one against one
// cluster. Their output and exit codes must match.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isDeepStrictEqual } from 'node:util';
import type { KubectlResult } from '../../engine/index.ts';
import {
  RealKubectl, WITH_KUBECTL, wordsOf,
} from '../harness/real-kubectl.ts';
import { until } from '../harness/https-client.ts';

const shop = (env: string, more = ''): string => `
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: 0
  ${more}
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec:
      containers:
      - {name: web, image: "nginx:1.27", env: [${env}]}
`;
const A = '{name: A, value: a}';
const B = '{name: B, value: b}';
const ferry = (spec: string): string => 'apiVersion: harbour.example/v1\n'
  + `kind: Ferry\nmetadata: {name: gull}\nspec: ${spec}\n`;

const DEFINITION = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: ferries.harbour.example}
spec:
  group: harbour.example
  scope: Namespaced
  names: {plural: ferries, kind: Ferry}
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            properties:
              seats: {type: integer, description: People on board.}
`;

/** Commands that write, with their stdin. Each kubectl runs them in its own
 *  namespace. */
const WRITES: readonly (readonly [string, string?])[] = [
  ['apply -f -', shop(`${A}, ${B}`)],
  ['apply -f -', shop(`${A}, ${B}`)],
  ['set env deployment/shop C=c'],
  ['apply -f -', shop(B, 'strategy: {type: Recreate}')],
  ['get deployment shop -o jsonpath={..env}{.spec.strategy}'],
  ['apply --server-side -f -', shop('{name: C, value: other}')],
  ['apply --server-side -f -', shop(A)],
  ['get deployment shop -o jsonpath={..env}'],
  ['create -f -', shop(B, 'replikas: 2')],
  ['create -f -', shop(B)],
  ['apply -f -', ferry('{seats: 80}')],
  ['apply -f -', ferry('{seats: 90}')],
  ['apply -f -', ferry('{seats: many}')],
  ['create configmap fares --from-literal=adult=4 --from-literal=dog='],
  ['create secret generic safe --from-literal=code=1234'],
  ['create service clusterip door --clusterip=None --tcp=80:http'],
  ['create cronjob tide --image=busybox --schedule=@yearly -- date'],
  ['create poddisruptionbudget one --selector=app=shop --max-unavailable=0'],
  ['create quota room --hard=memory=1536Mi,pods=9'],
  ['get configmap/fares secret/safe -o jsonpath={..data}'],
  ['get service/door cronjob/tide pdb/one quota/room -o jsonpath={..spec}'],
  ['create configmap fares'],
  ['create deployment Bad_Name --image=nginx'],
  ['label deployment shop tier=front'],
  ['rollout pause deployment/shop'],
  ['delete configmap fares'],
];

/** Read-only commands, which both kubectls run in the same namespace. */
const READS = [
  'get nodes -o wide', 'get all', 'get pods -o wide --show-labels',
  'get deployment web -o yaml', 'get pod nobody', 'get ferries -A',
  'describe pod clock', 'describe deployment web', 'describe service web',
  'logs clock', 'logs nobody', 'exec clock -- cat /etc/hostname',
  "exec clock -- sh -c 'echo oh >&2; exit 3'",
  'rollout status deployment/web', 'rollout history deployment/web',
  'wait pod/clock --for=condition=Ready', 'drain node-1 --dry-run=client',
  'auth can-i create pods', 'auth can-i create pods --as=bob',
  'explain ferry.spec.seats',
];

/** Masks ages and column widths. They differ because a real kubectl uses the
 *  wall clock, which lags behind the simulated one. */
function withoutAges(result: KubectlResult): KubectlResult {
  const stdout = result.stdout
    .replace(/(?<=\s)((\d+[smh]){1,2}|<invalid>)(?=[\s)])/g, 'AGE');
  return stdout === result.stdout
    ? result : { ...result, stdout: stdout.replace(/ +/g, ' ') };
}

test('both kubectls say the same', WITH_KUBECTL, async (t) => {
  const real = await RealKubectl.serve(t);
  const ours = (line: string, stdin = ''): Promise<KubectlResult> => {
    const run = real.server.cluster.kubectl(wordsOf(line), stdin);
    return until(() => run.result, t.signal);
  };
  await real.says('apply -f -', DEFINITION);
  await real.says('create namespace real');
  await real.says('create namespace ours');
  await real.says('create deployment web --image=nginx:1.27 --replicas=2');
  await real.says('expose deployment web --port=80');
  await real.says("run clock --image=busybox -- sh -c 'echo noon; sleep 1d'");
  await real.says('rollout status deployment/web --timeout=4m');
  await real.says('wait pod/clock --for=condition=Ready --timeout=4m');

  for (const [line, stdin] of WRITES) {
    const [what = ''] = /env: .*]|spec: {.*/.exec(stdin ?? '') ?? [];
    await t.test(`${line} ${what}`, async () => {
      const [theirs, own] = await Promise.all(
        [real.run(`-n real ${line}`, stdin), ours(`-n ours ${line}`, stdin)]);
      assert.deepEqual(JSON.parse(JSON.stringify(own).replace(/\bours\b/g,
        'real')), theirs);
    });
  }
  for (const line of READS) {
    await t.test(line, async () => {
      // Compare our output from before and after the real kubectl's call. If
      // the cluster changed in between, a difference means nothing, so retry.
      for (;;) {
        const before = withoutAges(await ours(line));
        const theirs = withoutAges(await real.run(line));
        if (isDeepStrictEqual(before, theirs)) return;
        const after = withoutAges(await ours(line));
        if (isDeepStrictEqual(before, after)) assert.deepEqual(after, theirs);
      }
    });
  }

  await t.test('apply has kept what it did not own, and removed the rest',
    async () => assert.equal(await real.says(
      'get -n real deployment shop -o jsonpath={..env[*].name}'), 'C A'));

  await t.test('explain has the same fields, with upstream\'s sentences',
    async () => {
      const line = 'explain service.spec --recursive';
      const fields = (text: string): string => text.split('FIELDS:')[1]!.trim();
      const theirs = await real.says(line);
      assert.equal(fields((await ours(line)).stdout), fields(theirs));
      assert.match(theirs, /ServiceSpec describes the attributes/);
    });

  await t.test('the items of a List are checked by /openapi/v2', async () => {
    const list = (item: string): string =>
      `apiVersion: v1\nkind: List\nitems:\n- ${item.trim()
        .replaceAll('\n', '\n  ')}`;
    await real.says('create --dry-run=client -f -', list(shop(A)));
    const { stderr } = await real.run('create -f -', list(ferry('{sets: 1}')));
    assert.match(stderr, /ValidationError\(Ferry.spec\): unknown field "sets"/);
  });
});
