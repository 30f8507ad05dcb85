// Compares `kubectl describe` with a real kubectl's recorded output, after
// masking generated names, times and addresses.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { OWN_WARNING, recorded, Shell } from './run.ts';

const GOLDEN = `
apiVersion: v1
kind: Service
metadata: {name: web, labels: {app: web}}
spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: conf}
data: {a: "1", b: "2"}
---
apiVersion: v1
kind: Secret
metadata: {name: sec}
stringData: {password: hunter2}
---
apiVersion: batch/v1
kind: Job
metadata: {name: hello}
spec:
  template:
    spec:
      restartPolicy: Never
      containers: [{name: hello, image: "busybox:1.36", command: [echo, hi]}]
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: tick}
spec:
  schedule: "*/5 * * * *"
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers: [{name: tick, image: "busybox:1.36", command: [date]}]
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: q}
spec: {hard: {pods: "50"}}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: robot}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: reader}
rules: [{apiGroups: [""], resources: [pods], verbs: [get, list]}]
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {name: gold}
value: 5
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, labels: {app: web}}
spec:
  replicas: 4
  selector: {matchLabels: {app: web}}
  template:
    metadata:
      labels: {app: web}
      annotations: {kubectl.kubernetes.io/restartedAt: 2026-11-21T09:52:54Z}
    spec:
      containers:
      - name: busybox
        image: busybox:1.36
        command: [sh, -c, "trap \\"exit 0\\" TERM; while :; do sleep 1; done"]
`;

const BUDGET = `
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web}
spec: {minAvailable: 2, selector: {matchLabels: {app: web}}}
`;

function golden(): Shell {
  const shell = new Shell({
    nodes: ['node-1', 'node-2', 'node-3'].map((name) =>
      ({ name, images: ['busybox:1.36'] })),
  });
  shell.run('create namespace golden');
  shell.cluster.run('1s');
  const { stderr } = shell.run('-n golden create -f -', GOLDEN);
  assert.equal(stderr.replace(OWN_WARNING, ''), '');
  shell.run('-n golden run one --image=busybox:1.36 --restart=Never '
    + '-- sleep 3600');
  shell.run('-n golden annotate pod one note=hello');
  shell.cluster.run('20s');
  shell.run('-n golden create -f -', BUDGET);
  shell.cluster.run('1s');
  return shell;
}

function levelled(text: string): string[] {
  return text
    .replace(/\w{3}, \d\d \w{3} \d{4} [\d:]{8} \+0000/g, '<time>')
    .replace(/\d{4}-\d\d-\d\dT[\d:.]+Z/g, '<time>')
    .replace(/[0-9a-f]{64}|[0-9a-f]{8}-[0-9a-f-]{27}/g, '<id>')
    .replace(/\b10\.\d+\.\d+\.\d+/g, '<ip>')
    .replace(/\bnode-\d\b/g, '<node>')
    .replace(/\bkube-api-access-\w{5}/g, '<token>')
    .replace(/\bweb-[0-9a-f]{8,10}\b/g, '<set>')
    .replace(/(<set>|hello|web)-\w{5}\b/g, '$1-<id>')
    .replace(/\bpod-template-hash=\w+/g, 'pod-template-hash=<hash>')
    .replace(/\b\d+[smh](?= |$)/gm, '<age>')
    // Collapse padding, because column widths depend on the longest value.
    .replace(/ {2,}/g, '  ').replace(/-{3,}/g, '---').split('\n');
}

const shell = golden();

for (const line of [
  'pod one', 'svc web', 'configmap conf', 'secret sec', 'cronjob tick',
  'pdb web', 'sa robot', 'role reader', 'priorityclass gold', 'pod nope',
]) {
  test(`describes ${line} as recorded`, () => {
    const command = recorded('describe')
      .find((each) => each.line === `describe ${line}`)!;
    const { stdout, stderr, code } = shell.run(`-n golden describe ${line}`);
    const text = `${stdout}${stderr}`.replace(/\n$/, '');
    assert.deepEqual(levelled(text), levelled(command.output));
    assert.equal(code, command.code);
  });
}

/** Matches lines that depend on what else had happened in the recorded
 *  cluster. */
const OWN_HISTORY = new RegExp([
  '^Annotations: +deployment', '^OldReplicaSets', '^ +deployment\\.kuber',
  '^ +Normal', '^(Completed At|Duration|pods| +pods|RenewTime) ',
  '^ +(Resource Version|UID|Holder|Acquire|Renew)',
].join('|'));

for (const line of ['deploy web', 'job hello', 'quota q', 'ns golden']) {
  test(`describes ${line} with the recorded lines`, () => {
    const { output } = recorded('describe')
      .find((each) => each.line === `describe ${line}`)!;
    const lines = (text: string): string[] =>
      levelled(text).filter((each) => !OWN_HISTORY.test(each));
    assert.deepEqual(lines(shell.say(`-n golden describe ${line}`)),
      lines(output));
  });
}

test('describes the Pods of a selector, two lines apart, without Events',
  () => {
    const { output } = recorded('describe')
      .find(({ line }) => line === 'describe pods -l app=web')!;
    assert.deepEqual(levelled(shell.say('-n golden describe pods -l app=web')),
      levelled(output));
  });

test('describes a node with its Lease, its Pods and what they take', () => {
  const { output } = recorded('describe')
    .find(({ line }) => line === 'describe node node-2')!;
  const titles = (text: string): string[] =>
    text.split('\n').filter((line) => /^\S/.test(line))
      .map((line) => line.replace(/:.*/, ''));
  const text = shell.say('describe node node-2');
  assert.deepEqual(titles(text), titles(output));
  assert.match(text, /^ {2}HolderIdentity: {2}node-2$/m);
  assert.match(text, /^ {2}golden +web-\S+ +0 \(0%\)/m);
});

test('takes a name that nobody has for the beginning of names', () => {
  const { stdout, code } = shell.run('-n golden describe pod web');
  assert.equal(stdout.match(/^Name: +web-/gm)?.length, 4);
  assert.equal(code, 0);
  assert.doesNotMatch(stdout, /^Events:/m);
});

test('tells Events of several objects if asked to, and of one unless told',
  () => {
    assert.match(shell.say('-n golden describe pods --show-events'),
      /^ {2}Normal +Started /m);
    assert.doesNotMatch(
      shell.say('-n golden describe pod one --show-events=false'), /^Events:/m,
    );
  });

test('tells what it found, and what it did not', () => {
  const { stdout, stderr, code } = shell.run('-n golden describe pod one x y');
  assert.match(stdout, /^Name: +one$/m);
  assert.equal(stderr, 'Error from server (NotFound): pods "x" not found\n'
    + 'Error from server (NotFound): pods "y" not found\n');
  assert.equal(code, 1);
});

test('describes a kind without a form of its own field by field', () => {
  const text = shell.say('describe lease -n kube-node-lease node-1');
  assert.match(text, /^API Version: {2}coordination\.k8s\.io\/v1$/m);
  assert.match(text, /^ {2}Lease Duration Seconds: +40$/m);
});

test('reads from a file what to describe', () => {
  const text = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: conf}\n';
  assert.match(shell.say('-n golden describe -f -', text), /^Name: +conf$/m);
});
