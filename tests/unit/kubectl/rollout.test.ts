// Tests each `kubectl rollout` subcommand on each kind of workload.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ApiObject } from '@clusterwright/engine';
import { Shell } from './run.ts';

const SET = (kind: string): string => `
apiVersion: apps/v1
kind: ${kind}
metadata: {name: ${kind.toLowerCase()}}
spec:
  selector: {matchLabels: {app: ${kind}}}
  template:
    metadata: {labels: {app: ${kind}}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - {name: c, image: "busybox:1.36", command: [sleep, "9999"]}
`;

function imageOf(shell: Shell, resource: string, name: string): string {
  const found = shell.cluster.object(resource, `default/${name}`);
  const { spec } = found as ApiObject as unknown as {
    readonly spec: { readonly template: { readonly spec: {
      readonly containers: readonly { readonly image: string }[];
    } } };
  };
  return spec.template.spec.containers[0]!.image;
}

for (const kind of ['Deployment', 'DaemonSet', 'StatefulSet']) {
  const name = kind.toLowerCase();
  const shown = `${name}.apps/${name}`;

  test(`a ${kind} goes back to an earlier revision`, () => {
    const shell = new Shell();
    shell.run('create -f -', SET(kind));
    shell.cluster.run('20s');
    const alone = shell.run(`rollout undo ${name}/${name}`);
    assert.deepEqual([alone.stderr, alone.code], [kind === 'Deployment'
      ? `error: no rollout history found for deployment "${name}"\n`
      : 'error: no last revision to roll back to\n', 1]);
    shell.run(`set image ${name}/${name} c=busybox:1.35`);
    shell.run(`annotate ${name}/${name} kubernetes.io/change-cause=older`);
    shell.cluster.run('40s');
    const lines = shell.say(`rollout history ${name}/${name}`).split('\n');
    assert.equal(lines[0], `${shown} `);
    assert.match(lines[3]!, /^2 {9}/);
    assert.equal(lines.length, 5);
    assert.equal(shell.say(`rollout undo ${name}/${name}`),
      `${shown} rolled back`);
    assert.equal(imageOf(shell, `${name}s.apps`, name), 'busybox:1.36');
    shell.cluster.run('40s');
    assert.equal(shell.say(`rollout undo ${name}/${name} --to-revision=3`),
      `${shown} skipped rollback (current template already matches revision 3)`,
    );
    assert.equal(shell.say(`rollout undo ${name}/${name} --to-revision=9`),
      'error: unable to find specified revision 9 in history');
  });
}

test('a type without a name is all of it', () => {
  const shell = new Shell();
  assert.equal(shell.say('rollout restart deployment'),
    'No resources found in default namespace.');
  for (const name of ['a', 'b']) {
    shell.run(`create deployment ${name} --image=busybox:1.36 -- sleep 9999`);
  }
  assert.equal(shell.say('rollout pause deployment'),
    'deployment.apps/a paused\ndeployment.apps/b paused');
  assert.equal(shell.say('rollout resume deploy -l app=a'),
    'deployment.apps/a resumed');
  // Restarting the paused Deployment fails, but the other Deployment is still
  // restarted.
  assert.deepEqual(shell.run('rollout restart deploy'), {
    stdout: 'deployment.apps/a restarted\n',
    stderr: 'error: deployments.apps "b" can\'t restart paused deployment (run '
      + 'rollout resume first)\n',
    code: 1,
  });
});

function refuses(line: string, sentence: string): void {
  test(`kubectl rollout ${line} is refused`, () => {
    const shell = new Shell();
    shell.run('create deployment web --image=busybox:1.36');
    const { stdout, stderr, code } = shell.run(`rollout ${line}`);
    assert.deepEqual([stdout, stderr, code], ['', `error: ${sentence}\n`, 1]);
  });
}

refuses('nothing', 'unknown command "nothing"\n'
  + "See 'kubectl rollout -h' for help and examples");
refuses('status', 'required resource not specified');
refuses('resume deploy/web', 'deployments.apps "web" is not paused');
refuses('pause ds/x', 'daemonsets.apps "x" pausing is not supported');
refuses('restart rs/x', 'replicasets.apps "x" restarting is not supported');
refuses('history rs/x', 'no history viewer has been implemented for '
  + '"ReplicaSet.apps"');
refuses('undo pod/x', 'no rollbacker has been implemented for "Pod"');
refuses('status pod/x', 'no status viewer has been implemented for Pod');

test('workloads may stand in files, and others there keep none from it', () => {
  const shell = new Shell();
  const files = {
    stdin: '', files: { 'web.yaml': `${SET('Deployment')}---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
` },
  };
  shell.run('apply -f web.yaml', files);
  const done = shell.run('rollout restart -f web.yaml', files);
  assert.deepEqual(done, {
    stdout: 'deployment.apps/deployment restarted\n',
    stderr: 'error: configmaps "settings" restarting is not supported\n',
    code: 1,
  });
  assert.match(shell.say('rollout status -f web.yaml', files),
    /successfully rolled out\nerror: no status viewer has been implemented /);
  assert.match(shell.say('rollout undo -f web.yaml', files),
    /^deployment\.apps\/deployment rolled back\nWarning: resource deploy/);
});

test('a rehearsed undo shows the template, and changes nothing', () => {
  const shell = new Shell();
  for (const kind of ['Deployment', 'DaemonSet']) {
    const name = kind.toLowerCase();
    shell.run('create -f -', SET(kind));
    shell.cluster.run('10s');
    shell.run(`set image ${name}/${name} c=busybox:1.35`);
    shell.cluster.run('40s');
    const lines = shell.say(`rollout undo ${name}/${name} --dry-run=client`)
      .split('\n');
    assert.equal(lines[0], `${name}.apps/${name} ${
      kind === 'Deployment' ? '' : 'will roll back to '}Pod Template:`);
    assert.ok(lines.includes('    Image:\tbusybox:1.36'));
    assert.equal(lines.at(-1), ' (dry run)');
    assert.equal(shell.say(`rollout undo ${name}/${name} --dry-run=server`),
      `${name}.apps/${name} rolled back (server dry run)`);
    assert.equal(imageOf(shell, `${name}s.apps`, name), 'busybox:1.35');
  }
  assert.match(shell.say('rollout history deploy/deployment -o name'),
    /^(replicaset\.apps\/deployment-\w+\n?){2}$/);
  assert.equal(shell.say('rollout status deploy/deployment --revision=1'),
    'error: desired revision (1) is different from the running revision (2)');
});
