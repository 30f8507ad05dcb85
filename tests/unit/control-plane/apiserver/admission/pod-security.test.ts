// Tests Pod Security admission in a full cluster: what namespace labels require
// of Pods, and the violation messages, which match
// k8s.io/pod-security-admission.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createCluster } from '@clusterwright/engine';
import type { Cluster } from '@clusterwright/engine';
import { OWN_WARNING } from '../../../kubectl/run.ts';

const LABEL = 'pod-security.kubernetes.io/';

function kubectl(cluster: Cluster, args: string, stdin?: string): string {
  const run = cluster.kubectl(args.split(' '), stdin);
  cluster.runUntil(() => run.result !== undefined, 60_000);
  return `${run.result?.stderr}${run.result?.stdout}`;
}

/** Creates a cluster with a namespace `bank` that has the given Pod Security
 *  labels. */
function bank(...labels: readonly string[]): Cluster {
  const cluster = createCluster({ seed: 1 });
  kubectl(cluster, 'create namespace bank');
  if (labels.length > 0) {
    kubectl(cluster, `label namespace bank ${
      labels.map((label) => LABEL + label).join(' ')}`);
  }
  return cluster;
}

/** Dry-runs the creation of a Pod with this spec, and returns kubectl's output
 *  without the boilerplate prefix. */
function said(cluster: Cluster, spec: object, annotations = {}): string {
  const pod = {
    apiVersion: 'v1', kind: 'Pod',
    metadata: { name: 'p', namespace: 'bank', annotations },
    spec: { containers: [{ name: 'c', image: 'nginx:1.27' }], ...spec },
  };
  const text = kubectl(cluster, 'create --dry-run=server -f -',
    JSON.stringify(pod));
  return text.replace(OWN_WARNING, '').replace(/^.* violates PodSecurity /, '')
    .trim();
}

const PLAIN = 'allowPrivilegeEscalation != false (container "c" must set '
  + 'securityContext.allowPrivilegeEscalation=false), unrestricted '
  + 'capabilities (container "c" must set '
  + 'securityContext.capabilities.drop=["ALL"]), runAsNonRoot != true (pod or '
  + 'container "c" must set securityContext.runAsNonRoot=true), seccompProfile '
  + '(pod or container "c" must set securityContext.seccompProfile.type to '
  + '"RuntimeDefault" or "Localhost")';

/** A container that satisfies the restricted profile. */
const CAREFUL = {
  name: 'c', image: 'nginx:1.27', securityContext: {
    allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] },
    runAsNonRoot: true, runAsUser: 101,
    seccompProfile: { type: 'RuntimeDefault' },
  },
};

test('a plain Pod is refused where "restricted" is enforced', () => {
  const cluster = bank('enforce=restricted');
  assert.equal(kubectl(cluster, 'run p --image=nginx:1.27 -n bank')
    .replaceAll('"p"', '"c"'), 'Error from server (Forbidden): pods "c" is '
    + `forbidden: violates PodSecurity "restricted:latest": ${PLAIN}\n`);
  assert.equal(said(cluster, { containers: [CAREFUL] }),
    'pod/p created (server dry run)');
});

test('what makes such Pods is taken with a warning, and makes none', () => {
  const cluster = bank('enforce=restricted');
  assert.equal(kubectl(cluster,
    'create deployment c --image=c -n bank'), 'Warning: would violate '
    + `PodSecurity "restricted:latest": ${PLAIN}\ndeployment.apps/c created\n`);
  cluster.run('10s');
  assert.match(kubectl(cluster, 'get deploy c -n bank -o yaml'),
    /reason: FailedCreate/);
  assert.match(kubectl(cluster, 'create cronjob c --image=c -n bank '
    + '--schedule=@daily'), /^Warning: would violate PodSecurity "restricted/);
});

test('"warn" takes the Pod, and without labels nothing is asked', () => {
  assert.equal(said(bank('warn=restricted'), {}), 'Warning: would violate '
    + `PodSecurity "restricted:latest": ${PLAIN}\npod/p created (server dry `
    + 'run)');
  for (const labels of [[], ['audit=restricted'], ['enforce=privileged']]) {
    assert.equal(said(bank(...labels), { hostNetwork: true }),
      'pod/p created (server dry run)');
  }
});

const CONTAINER = { name: 'c', image: 'nginx:1.27' };
const OTHER = { name: 'd', image: 'nginx:1.27' };

test('"baseline" says of each power over the node who asks for it', () => {
  const cluster = bank('enforce=baseline');
  const cases: readonly (readonly [object, string])[] = [
    [{ hostNetwork: true, hostPID: true },
      'host namespaces (hostNetwork=true, hostPID=true)'],
    [{ volumes: [{ name: 'v', hostPath: { path: '/x' } }] },
      'hostPath volumes (volume "v")'],
    [{ containers: [
      { ...CONTAINER, ports: [{ containerPort: 80, hostPort: 80 }] },
      { ...OTHER, ports: [{ containerPort: 81, hostPort: 81 }] },
    ] }, 'hostPort (containers "c", "d" use hostPorts 80, 81)'],
    [{ containers: [{ ...CONTAINER, securityContext: {
      privileged: true, capabilities: { add: ['NET_RAW', 'BPF', 'KILL'] },
    } }] }, 'non-default capabilities (container "c" must not include "BPF", '
      + '"NET_RAW" in securityContext.capabilities.add), privileged (container '
      + '"c" must not set securityContext.privileged=true)'],
    [{ containers: [{ ...CONTAINER, livenessProbe: {
      httpGet: { port: 80, host: '192.0.2.1' },
    } }] }, 'probe or lifecycle host (container "c" uses probe or lifecycle '
      + 'host "192.0.2.1")'],
    [{ securityContext: {
      seLinuxOptions: { type: 'a', user: 'b' },
      seccompProfile: { type: 'Unconfined' },
      appArmorProfile: { type: 'Unconfined' },
      sysctls: [{ name: 'kernel.msgmax', value: '1' }],
    } }, 'forbidden AppArmor profile (pod must not set AppArmor profile type '
      + 'to "Unconfined"), seLinuxOptions (pod set forbidden '
      + 'securityContext.seLinuxOptions: type "a"; user may not be set), '
      + 'seccompProfile (pod must not set securityContext.seccompProfile.type '
      + 'to "Unconfined"), forbidden sysctls (kernel.msgmax)'],
  ];
  for (const [spec, expected] of cases) {
    assert.equal(said(cluster, spec), `"baseline:latest": ${expected}`);
  }
});

test('"restricted" names what it allows of volumes and users', () => {
  const cluster = bank('enforce=restricted');
  assert.equal(said(cluster, {
    containers: [CAREFUL],
    securityContext: { runAsUser: 0, runAsNonRoot: false },
    volumes: [
      { name: 'a', nfs: { server: 's', path: '/' } },
      { name: 'b', hostPath: { path: '/x' } },
      { name: 'c', emptyDir: {} },
    ],
  }), '"restricted:latest": restricted volume types (volumes "a", "b" use '
    + 'restricted volume types "hostPath", "nfs"), runAsNonRoot != true (pod '
    + 'must not set securityContext.runAsNonRoot=false), runAsUser=0 (pod must '
    + 'not set runAsUser=0)');
});

test('the rules are those of the version that a label names', () => {
  const cluster = bank('enforce=restricted', 'enforce-version=v1.8');
  assert.equal(said(cluster, {}), '"restricted:v1.8": allowPrivilegeEscalation '
    + '!= false (container "c" must set '
    + 'securityContext.allowPrivilegeEscalation=false), runAsNonRoot != true '
    + '(pod or container "c" must set securityContext.runAsNonRoot=true)');
});

test('a level that comes later lets Pods run, and names them', () => {
  const cluster = bank();
  kubectl(cluster, 'create deployment web --image=nginx:1.27 --replicas=3 '
    + '-n bank');
  kubectl(cluster, 'run alone --image=nginx:1.27 -n bank');
  cluster.run('20s');
  assert.equal(kubectl(cluster,
    `label namespace bank ${LABEL}enforce=restricted`),
  'Warning: existing pods in namespace "bank" violate the new PodSecurity '
    + 'enforce level "restricted:latest"\nWarning: alone (and 3 other pods): '
    + 'allowPrivilegeEscalation != false, unrestricted capabilities, '
    + 'runAsNonRoot != true, seccompProfile\nnamespace/bank labeled\n');
  assert.equal(kubectl(cluster, 'label pod alone a=b -n bank'),
    'pod/alone labeled\n');
});

test('a label that names no level is refused', () => {
  const cluster = bank();
  assert.equal(kubectl(cluster, `label namespace bank ${LABEL}enforce=strict`),
    'The Namespace "bank" is invalid: metadata.labels[pod-security.kubernetes.'
    + 'io/enforce]: Invalid value: "strict": must be one of privileged, '
    + 'baseline, restricted\n');
  assert.match(kubectl(cluster,
    `label namespace bank ${LABEL}warn-version=1.25`),
  /Invalid value: "1\.25": must be "latest" or "v1\.x"\n$/);
});
