// Generates the steps of random scenarios: users' commands on workloads, and
// faults around their controllers.

import { away } from '@clusterwright/grader';
import type { Happening } from '@clusterwright/grader';
import fc from 'fast-check';
import type { Arbitrary } from 'fast-check';
import { NODES } from './fixture.ts';
import { IMAGES, manifestOf } from './manifests.ts';
import type { Made } from './manifests.ts';

/** In a generated scenario, all commands and faults start within this many
 *  seconds. */
const BUSY = 40;

/** A random time in seconds. It is a multiple of 0.25 s, so that faults often
 *  hit a request in flight. */
export const moment: Arbitrary<number>
  = fc.integer({ min: 1, max: BUSY * 4 }).map((quarters) => quarters / 4);

/** Formats a kubectl command that runs in the background, so that later steps
 *  do not wait for it. */
export function typed(line: string): string {
  return `kubectl ${line} &`;
}

export function applied(made: Made): string {
  return `apply &\n${manifestOf(made)}`;
}

const SCALED = ['Deployment', 'ReplicaSet', 'StatefulSet'];
const ROLLED = ['Deployment', 'StatefulSet', 'DaemonSet'];
/** Kinds that replace a Pod whose labels no longer match their selector. A
 *  StatefulSet cannot, because the replacement needs the same name. In real
 *  Kubernetes, it waits until a user deletes the old Pod. */
const RELEASING = ['Deployment', 'ReplicaSet', 'DaemonSet'];

function podOf(name: string, which: 'head' | 'tail'): string {
  return `$(kubectl get pods -l app=${name} -o name | ${which} -n 1)`;
}

/** Generates a random kubectl command that acts on the workload. */
export function commandOn({ kind, name }: Made): Arbitrary<string> {
  const object = `${kind.toLowerCase()}/${name}`;
  const which = fc.constantFrom('head', 'tail');
  const commands: Arbitrary<string>[] = [
    which.map((end) => `delete ${podOf(name, end)} --wait=false`),
    fc.constant(`delete pods -l app=${name} --wait=false`),
  ];
  if (SCALED.includes(kind)) {
    commands.push(fc.integer({ min: 0, max: 5 }).map((count) =>
      `scale ${object} --replicas=${count}`));
  }
  if (ROLLED.includes(kind)) {
    commands.push(
      fc.constantFrom(...IMAGES).map((image) =>
        `set image ${object} c=${image}`),
      fc.constant(`rollout undo ${object}`),
      fc.constant(`rollout restart ${object}`));
  }
  if (RELEASING.includes(kind)) {
    commands.push(which.map((end) =>
      `label ${podOf(name, end)} app=lost --overwrite`));
  }
  if (kind === 'CronJob') {
    commands.push(fc.integer({ min: 1, max: 99 }).map((number) =>
      `create job extra-${number} --from=${object}`));
  }
  return fc.oneof(...commands).map(typed);
}

/** The commands that pause and resume each kind. */
const HELD: Readonly<Record<string, readonly [string, string]>> = {
  Deployment: ['rollout pause', 'rollout resume'],
  CronJob: [patched(true), patched(false)],
};

function patched(suspend: boolean): string {
  return `patch -p '${JSON.stringify({ spec: { suspend } })}'`;
}

function heldFor(
  { kind, name }: Made, [hold, release]: readonly [string, string],
): Arbitrary<Happening[]> {
  const object = `${kind.toLowerCase()}/${name}`;
  return fc.record({ at: moment, time: fc.integer({ min: 1, max: 20 }) })
    .map(({ at, time }) => [
      { at, step: typed(`${hold} ${object}`) },
      { at: at + time, step: typed(`${release} ${object}`) },
    ]);
}

export function deedsOn(made: Made): Arbitrary<Happening[]> {
  const one = fc.record({ at: moment, step: commandOn(made) })
    .map((deed) => [deed]);
  const held = HELD[made.kind];
  return held === undefined ? one
    : fc.oneof({ weight: 6, arbitrary: one },
      { weight: 1, arbitrary: heldFor(made, held) });
}

const CONTROL_PLANE = ['etcd', 'kube-apiserver', 'kube-scheduler'];

/** A controller's API calls that may be made to fail, and the resources that it
 *  watches. */
interface Controller {
  readonly calls: readonly string[];
  readonly watched: readonly string[];
}

const CONTROLLERS: Readonly<Record<string, Controller>> = {
  'deployment-controller': {
    calls: ['replicasets.create', 'replicasets.update',
      'deployments/status.update'],
    watched: ['deployments', 'replicasets'],
  },
  'replicaset-controller': {
    calls: ['pods.create', 'pods.delete', 'pods.patch',
      'replicasets/status.update'],
    watched: ['replicasets', 'pods'],
  },
  'statefulset-controller': {
    calls: ['pods.create', 'pods.delete', 'controllerrevisions.*',
      'statefulsets/status.update'],
    watched: ['statefulsets', 'pods', 'controllerrevisions'],
  },
  'daemon-set-controller': {
    calls: ['pods.create', 'pods.delete', 'controllerrevisions.*',
      'daemonsets/status.update'],
    watched: ['daemonsets', 'pods', 'nodes', 'controllerrevisions'],
  },
  'job-controller': {
    calls: ['pods.create', 'pods.delete', 'pods.patch', 'jobs/status.update'],
    watched: ['jobs', 'pods'],
  },
  'cronjob-controller': {
    calls: ['jobs.create', 'jobs.delete', 'cronjobs/status.update'],
    watched: ['cronjobs', 'jobs'],
  },
};

/** Generates a fault in which a controller's cache of one resource lags behind
 *  its other caches. */
function lateCache(name: string): Arbitrary<Happening[]> {
  return fc.record({
    at: moment, kind: fc.constantFrom(...CONTROLLERS[name]!.watched),
    time: fc.integer({ min: 1, max: 9 }),
  }).map(({ at, kind, time }) => [
    { at, step: `slow ${kind}.list of ${name} by ${time}s once` },
    { at, step: 'expire watches' },
  ]);
}

/** Generates a crash, pause or replacement of one of the components, lasting up
 *  to `longest` seconds. */
function partAway(
  parts: readonly string[], longest: number,
): Arbitrary<Happening[]> {
  return fc.record({
    at: moment, name: fc.constantFrom(...parts),
    what: fc.constantFrom('crash', 'pause', 'replace'),
    time: fc.integer({ min: 1, max: longest }),
  }).map(({ name, ...trouble }) => (trouble.what === 'replace'
    ? [{ at: trouble.at, step: `replace ${name}` }] : away(name, trouble)));
}

/** Generates a control plane fault that is short enough for no node to be
 *  marked unreachable. */
export function controlTrouble(
  controllers: readonly string[],
): Arbitrary<Happening[]> {
  const call = fc.constantFrom(...controllers.flatMap((name) =>
    CONTROLLERS[name]!.calls.map((method) => `${method} of ${name}`)));
  const step = fc.oneof(
    fc.constantFrom('expire watches',
      ...controllers.map((name) => `cut watch of ${name}`)),
    fc.tuple(fc.constantFrom('request', 'reply'), call)
      .map(([what, of]) => `lose ${what} of ${of} once`),
    fc.tuple(call, fc.integer({ min: 1, max: 8 }))
      .map(([of, time]) => `slow ${of} by ${time}s after the write once`),
    fc.tuple(call, fc.constantFrom(409, 500, 503))
      .map(([of, code]) => `refuse ${of} with ${code} once`),
  );
  return fc.oneof(
    partAway([...controllers, ...controllers, ...CONTROL_PLANE], 10),
    fc.record({ at: moment, step }).map((trouble) => [trouble]),
    ...controllers.map(lateCache),
  );
}

/** Generates a temporary failure of a node, its kubelet or its container
 *  runtime. */
export const nodeTrouble: Arbitrary<Happening[]> = fc.oneof(
  partAway(NODES.flatMap((node) =>
    [`kubelet/${node}`, `container-runtime/${node}`]), 30),
  fc.record({
    at: moment, node: fc.constantFrom(...NODES),
    time: fc.oneof(fc.integer({ min: 5, max: 90 }), fc.constant(400)),
  }).map(({ at, node, time }) => away(node, { at, what: 'crash', time })),
);
