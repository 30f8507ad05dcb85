// Tests the files that containers see: mounted volumes, later updates to them,
// and read-only paths.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Cluster, v1 } from '../../../../engine/index.ts';
import {
  create, oneNode, podOf, podRunning, POLITE, processes, trouble, written,
} from '../node-run.ts';

function exec(cluster: Cluster, script: string): string {
  const command = ['exec', 'p', '--', 'sh', '-c', script];
  const run = cluster.kubectl(command);
  cluster.run(500);
  return `${run.result?.stdout}${run.result?.stderr}`.trim();
}

function configMap(text: string): string {
  return JSON.stringify({
    apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'conf' },
    data: { 'app.conf': text },
  });
}

const VOLUMES = { volumes: [{ name: 'c', configMap: { name: 'conf' } }] };

test('a changed ConfigMap reaches the files, but not by subPath', () => {
  const cluster = oneNode();
  create(cluster, configMap('one'));
  create(cluster, podRunning('p', POLITE, {
    volumeMounts: [
      { name: 'c', mountPath: '/conf' },
      { name: 'c', mountPath: '/etc/app.conf', subPath: 'app.conf' },
    ],
  }, VOLUMES));
  cluster.run(10_000);
  const both = 'cat /conf/app.conf; echo; cat /etc/app.conf';
  assert.equal(exec(cluster, both), 'one\none');
  cluster.kubectl(['apply', '-f', '-'], configMap('two'));
  cluster.run(5_000);
  // The files are not updated until the kubelet's next periodic sync, 60 to 90
  // s after the last one.
  assert.equal(exec(cluster, both), 'one\none');
  cluster.run(90_000);
  assert.equal(exec(cluster, both), 'two\none');
  // A restarted container sees the current content, even through subPath.
  cluster.tell('shim/node-1', { exit: 'p/main', code: 1 });
  cluster.run(5_000);
  assert.equal(exec(cluster, both), 'two\ntwo');
  assert.deepEqual(trouble(cluster), []);
});

test('a new Pod sees a ConfigMap as it is, whoever read it before', () => {
  const cluster = oneNode();
  create(cluster, configMap('one'));
  const mounts = { volumeMounts: [{ name: 'c', mountPath: '/conf' }] };
  create(cluster, podRunning('first', POLITE, mounts, VOLUMES));
  cluster.run(5_000);
  cluster.kubectl(['apply', '-f', '-'], configMap('two'));
  cluster.run(500);
  create(cluster, podRunning('p', POLITE, mounts, VOLUMES));
  cluster.run(5_000);
  assert.equal(exec(cluster, 'cat /conf/app.conf'), 'two');
});

test('$(NAME) in a command is the value of a variable', () => {
  const cluster = oneNode();
  create(cluster, configMap('blue'));
  const valueFrom = { configMapKeyRef: { name: 'conf', key: 'app.conf' } };
  const env = [{ name: 'A', valueFrom }, { name: 'B', value: '/var/b' }];
  const command = ['sh', '-c', 'touch /var/b; echo "$@" $(OTHER) $$(A)', '-'];
  const readinessProbe = { exec: { command: ['cat', '$(B)'] } };
  create(cluster, podRunning('p', '', {
    env, readinessProbe,
    command: [...command.slice(0, 2), `${command[2]}; sleep 99`, '-'],
    args: ['$(A)', '$(B)'],
  }));
  cluster.run(20_000);
  const logs = cluster.kubectl(['logs', 'p']);
  cluster.run(500);
  assert.equal(logs.result?.stdout, 'sh: OTHER: not found\nsh: A: not found\n'
    + 'blue /var/b\n');
  assert.equal(podOf(cluster, 'p')?.status?.containerStatuses?.[0]?.ready,
    true);
});

test('labels reach the files of a downward volume at once', () => {
  const cluster = oneNode();
  const fieldRef = { fieldPath: 'metadata.labels' };
  const items = [{ path: 'labels', fieldRef }];
  create(cluster, podRunning('p', POLITE, {
    volumeMounts: [{ name: 'd', mountPath: '/d' }],
  }, { volumes: [{ name: 'd', downwardAPI: { items } }] }));
  cluster.run(5_000);
  cluster.kubectl(['label', 'pod', 'p', 'tier=web']);
  cluster.run(3_000);
  assert.equal(exec(cluster, 'cat /d/labels'), 'tier="web"');
});

test('a Pod waits for the Secret that it mounts, and says so', () => {
  const cluster = oneNode();
  const volumes = [{ name: 's', secret: { secretName: 'key' } }];
  create(cluster, podRunning('p', POLITE, {
    volumeMounts: [{ name: 's', mountPath: '/s' }],
  }, { volumes }));
  cluster.run(3_000);
  assert.equal(podOf(cluster, 'p')?.status?.phase, 'Pending');
  assert.ok(written(cluster).includes('FailedMount: MountVolume.SetUp failed '
    + 'for volume "s" : secret "key" not found'));
  create(cluster, JSON.stringify({
    apiVersion: 'v1', kind: 'Secret', metadata: { name: 'key' },
    stringData: { a: 'b' },
  }));
  cluster.run(10_000);
  assert.equal(exec(cluster, 'cat /s/a'), 'b');
});

test('volumes are tried ever more rarely, whatever syncs come and go', () => {
  const cluster = oneNode();
  const volumes = [{ name: 'c', configMap: { name: 'conf' } }];
  create(cluster, podRunning('p', POLITE, {}, { volumes }));
  cluster.run('6m');
  // The mount is attempted after 0, 0.5, 1.5, 3.5, 7.5, 15.5, 31.5, 63.5, 127.5
  // and 249.5 s.
  const said = cluster.objects<v1.Event>('events')
    .filter(({ reason }) => reason === 'FailedMount')
    .map(({ message, count }) => `${count} ${message}`);
  assert.deepEqual(said, ['10 MountVolume.SetUp failed for volume "c" : '
    + 'configmap "conf" not found']);
  cluster.kubectl(['delete', 'pod', 'p']);
  cluster.run('5s');
  assert.equal(podOf(cluster, 'p'), undefined);
});

test('a Pod that no scheduler saw waits for its claim, too', () => {
  const cluster = oneNode();
  const volumes = [{ name: 'd', persistentVolumeClaim: { claimName: 'data' } }];
  create(cluster, podRunning('p', POLITE, {}, { volumes, nodeName: 'node-1' }));
  cluster.run(5_000);
  assert.equal(podOf(cluster, 'p')?.status?.phase, 'Pending');
  assert.ok(written(cluster).includes('FailedMount: Unable to attach or mount '
    + 'volumes: unmounted volumes=[d], unattached volumes=[], failed to '
    + 'process volumes=[d]: error processing PVC default/data: failed to fetch '
    + 'PVC from API server: persistentvolumeclaims "data" not found'));
});

test('nothing is written to a read-only root but in its mounts', () => {
  const cluster = oneNode();
  create(cluster, podRunning('p', POLITE, {
    securityContext: { readOnlyRootFilesystem: true },
    volumeMounts: [{ name: 't', mountPath: '/cache' }],
  }, { volumes: [{ name: 't', emptyDir: {} }] }));
  cluster.run(5_000);
  assert.equal(exec(cluster, 'echo a > /cache/x && cat /cache/x'), 'a');
  for (const script of ['echo a > /x', 'mkdir /var/x', 'rm -r /www']) {
    assert.match(exec(cluster, script), /Read-only file system/, script);
  }
});

test('who may not be root does not start as root', () => {
  const cluster = oneNode();
  cluster.tell('registry', { image: 'me/app:1', user: 'nobody' });
  cluster.tell('registry', { image: 'me/app:2', user: '1000' });
  const non = { runAsNonRoot: true };
  const about = (name: string) => `(pod: "${name}_default(UID)", `
    + 'container: main)';
  const rows = [
    ['a', 'nginx:1.27', non,
      `container has runAsNonRoot and image will run as root ${about('a')}`],
    ['b', 'nginx:1.27', { ...non, runAsUser: 0 },
      `container's runAsUser breaks non-root policy ${about('b')}`],
    ['c', 'me/app:1', non, 'container has runAsNonRoot and image has '
      + 'non-numeric user (nobody), cannot verify user is non-root '
      + about('c')],
    ['d', 'me/app:2', non, undefined],
    ['e', 'nginx:1.27', { ...non, runAsUser: 101 }, undefined],
  ] as const;
  for (const [name, image, securityContext] of rows) {
    create(cluster, JSON.stringify({
      apiVersion: 'v1', kind: 'Pod', metadata: { name },
      spec: { securityContext, containers: [{ name: 'main', image }] },
    }));
  }
  cluster.run(10_000);
  for (const [name, , , message] of rows) {
    const pod = podOf(cluster, name)!;
    const { waiting } = pod.status!.containerStatuses![0]!.state!;
    assert.deepEqual(waiting, message === undefined ? undefined : {
      reason: 'CreateContainerConfigError',
      message: message.replace('UID', pod.metadata.uid),
    });
  }
});

test('a ConfigMap\'s folder has links to its present version', () => {
  const cluster = oneNode();
  create(cluster, configMap('one'));
  create(cluster, podRunning('p', POLITE, { volumeMounts: [
    { name: 'c', mountPath: '/conf' },
    { name: 'c', mountPath: '/one/app.conf', subPath: 'app.conf' },
  ] }, VOLUMES));
  cluster.run(5_000);
  assert.match(exec(cluster, 'ls -a /conf; readlink /conf/app.conf'),
    /^\.\n\.\.\n(\.\.1970_\S+)\n\.\.data\napp\.conf\n\.\.data\/app\.conf$/);
  const version = exec(cluster, 'readlink /conf/..data');
  cluster.kubectl(['apply', '-f', '-'], configMap('two'));
  cluster.run(90_000);
  assert.notEqual(exec(cluster, 'readlink /conf/..data'), version);
  assert.equal(exec(cluster, 'cat /conf/app.conf; ls /conf; ls /one'),
    'twoapp.conf\napp.conf');
});

test('subPathExpr mounts a folder that a variable names', () => {
  const cluster = oneNode();
  const volumes = [{ name: 'logs', emptyDir: {} }];
  const withEnv = (env: readonly object[]): object => ({
    env, volumeMounts: [
      { name: 'logs', mountPath: '/mine', subPathExpr: 'of-$(POD)' },
      { name: 'logs', mountPath: '/all' },
    ],
  });
  const fieldRef = { fieldPath: 'metadata.name' };
  create(cluster, podRunning('p', POLITE,
    withEnv([{ name: 'POD', valueFrom: { fieldRef } }]), { volumes }));
  create(cluster, podRunning('q', POLITE, withEnv([]), { volumes }));
  cluster.run(5_000);
  assert.equal(exec(cluster, 'echo a > /mine/x; cat /all/of-p/x'), 'a');
  const { state } = podOf(cluster, 'q')!.status!.containerStatuses![0]!;
  assert.deepEqual([state?.waiting?.reason, state?.waiting?.message],
    ['CreateContainerConfigError', 'missing value for "POD"']);
});

test('a Pod whose emptyDir outgrows its limit is evicted', () => {
  const cluster = oneNode();
  const volumes = [{ name: 'work', emptyDir: { sizeLimit: '100Ki' } }];
  const container = { volumeMounts: [{ name: 'work', mountPath: '/cache' }] };
  create(cluster, podRunning('p', `seq 1 60000 > /cache/n; ${POLITE}`,
    container, { volumes }));
  create(cluster, podRunning('q', `seq 1 6000 > /cache/n; ${POLITE}`,
    container, { volumes }));
  cluster.run(120_000);
  const { phase, reason, message } = podOf(cluster, 'p')!.status!;
  assert.deepEqual([phase, reason, message], ['Failed', 'Evicted',
    'Usage of EmptyDir volume "work" exceeds the limit "100Ki". ']);
  assert.equal(podOf(cluster, 'q')?.status?.phase, 'Running');
});

test('a container learns what it asks for, in the units that it wants', () => {
  const cluster = oneNode();
  const items = [['cpu', '1m'], ['memory', '1Mi']].map(([name, divisor]) => ({
    path: name, resourceFieldRef: {
      containerName: 'main', resource: `requests.${name}`, divisor,
    },
  }));
  const resourceFieldRef = { resource: 'requests.cpu' };
  create(cluster, podRunning('p', POLITE, {
    resources: { requests: { cpu: '250m', memory: '64Mi' } },
    env: [{ name: 'CORES', valueFrom: { resourceFieldRef } }],
    volumeMounts: [{ name: 'd', mountPath: '/d' }],
  }, { volumes: [{ name: 'd', downwardAPI: { items } }] }));
  cluster.run(5_000);
  assert.equal(exec(cluster, 'cat /d/cpu; echo; cat /d/memory; echo; '
    + 'echo $CORES'), '250\n64\n1');
});

test('a container may choose the signal that ends it', () => {
  const cluster = oneNode();
  create(cluster, podRunning('p', 'trap "exit 3" USR1; '
    + 'while :; do sleep 1 & wait $!; done',
  { lifecycle: { stopSignal: 'SIGUSR1' } }, { os: { name: 'linux' } }));
  cluster.run(5_000);
  const from = cluster.journal.length;
  cluster.kubectl(['delete', 'pod', 'p']);
  cluster.run(5_000);
  assert.deepEqual(processes(cluster, from),
    ['main signalled SIGUSR1', 'main exited 3']);
});

test('a container may say why it ends, in a file or in its log', () => {
  const cluster = oneNode();
  const said = (name: string, script: string, container = {}): string => {
    create(cluster, podRunning(name, script, container,
      { restartPolicy: 'Never' }));
    cluster.run(5_000);
    const { state } = podOf(cluster, name)!.status!.containerStatuses![0]!;
    return state?.terminated?.message ?? '';
  };
  const toLog = { terminationMessagePolicy: 'FallbackToLogsOnError' };
  assert.equal(said('a', 'echo tired > /dev/termination-log'), 'tired\n');
  assert.equal(said('b', 'echo no disk > /data/why; exit 1',
    { terminationMessagePath: '/data/why' }), 'no disk\n');
  assert.equal(said('c', 'echo help; exit 1', toLog), 'help\n');
  assert.equal(said('d', 'echo help; exit 1'), '');
  assert.equal(said('e', 'echo fine', toLog), '');
  assert.equal(said('f', 'echo tired > /dev/termination-log',
    { securityContext: { readOnlyRootFilesystem: true } }), 'tired\n');
});
