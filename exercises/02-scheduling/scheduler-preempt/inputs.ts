// The inputs for testing `choose` without a cluster: a pending Pod and one, two
// or three full nodes. Every node has 4 cpu, and the Pod fits on none.

import type { policyv1, v1 } from '#engine';
import { deepFreeze } from '#kit';
import type { NodeInfo } from './contract.ts';
import { SPECIAL_CASES } from './inputs/special-cases.ts';

/** A Pod that is already on a node. */
export interface ExistingPod {
  readonly priority: number;
  readonly cpu: number;
  /** How many hours the Pod has been running. The default is 3, and 0 means
   *  that it has not started. */
  readonly hours?: number;
  readonly phase?: 'Succeeded';
  /** Whether the test case's PodDisruptionBudget covers the Pod. */
  readonly isCovered?: true;
  readonly hostPort?: number;
  readonly isTerminating?: true;
  readonly namespace?: string;
  readonly neverPreempts?: true;
  /** The Pod's bind is still in flight, so it has no `spec.nodeName` yet. */
  readonly isAssumed?: true;
  /** The kind of the Pod's controller, such as 'DaemonSet'. */
  readonly owner?: string;
  /** The Pod has the same name as the node's first Pod. */
  readonly isNamesake?: true;
}

export interface FullNode {
  readonly there: readonly ExistingPod[];
  /** Restrictions that no eviction can lift, such as a cordon or a taint. */
  readonly spec?: v1.NodeSpec;
  readonly words?: string;
  readonly maxPods?: number;
}

function full(...there: readonly ExistingPod[]): FullNode {
  return { there };
}

function pod(
  priority: number, cpu = 2, more: Partial<ExistingPod> = {},
): ExistingPod {
  return { priority, cpu, ...more };
}

const CORDON: Partial<FullNode> =
  { spec: { unschedulable: true }, words: 'is cordoned' };
const TAINT: Partial<FullNode> = {
  spec: { taints: [{ key: 'dedicated', value: 'db', effect: 'NoSchedule' }] },
  words: 'has an untolerated taint',
};

/** Full test nodes that differ in only one of the criteria by which preemption
 *  compares nodes, such as the victims' priority or age. */
const PLAIN: readonly FullNode[] = [
  full(pod(10, 4)),
  full(pod(20, 4)),
  full(pod(15, 4)),
  full(pod(10), pod(10)),
  full(pod(10), pod(20)),
  full(pod(20), pod(20)),
  full(pod(10, 1), pod(10, 1), pod(200)),
  full(pod(20, 1), pod(10, 1), pod(200)),
  full(pod(20, 1), pod(5, 1), pod(200)),
  full(pod(10, 1), pod(1, 1), pod(200)),
  full(pod(10, 4, { hours: 1 })),
  full(pod(10, 4, { hours: 5 })),
  full(pod(10, 4, { hours: 0 })),
];

/** Nodes that test the choice of victims within one node. */
const OTHERS: readonly FullNode[] = [
  full(pod(200, 4)),
  full(pod(100, 4)),
  full(pod(100), pod(10)),
  full(pod(100), pod(200)),
  full(pod(200), pod(10)),
  full(pod(10), pod(200)),
  full(pod(20), pod(10, 1), pod(10, 1)),
  full(pod(10, 1), pod(10, 1), pod(20)),
  full(pod(10), pod(20, 1), pod(30, 1)),
  full(pod(20, 3), pod(10, 1)),
  full(pod(10, 1), pod(20, 3)),
  full(pod(30, 1), pod(20, 1), pod(10, 1), pod(10, 1)),
  full(pod(10, 1), pod(10, 1), pod(10, 1), pod(10, 1)),
  full(pod(10, 2, { hours: 1 }), pod(10, 2, { hours: 5 })),
  full(pod(10, 2, { hours: 5 }), pod(10, 2, { hours: 1 })),
  full(pod(10, 2, { hours: 0 }), pod(10, 2, { hours: 5 })),
  full(pod(20, 2, { hours: 1 }), pod(10, 2, { hours: 5 })),
  full(pod(20, 2, { hours: 3 }), pod(10, 2, { hours: 1 })),
  full(pod(10, 2, { phase: 'Succeeded' }), pod(20, 4)),
  full(pod(-10, 4)),
  full(pod(-10, 1), pod(-10, 1), pod(200)),
  { ...full(pod(10, 4)), ...CORDON },
  { ...full(pod(10, 4)), ...TAINT },
  full(pod(0, 4)),
];

/** Nodes with Pods that are easy to overlook as victims. */
const UNUSUAL: readonly FullNode[] = [
  full(pod(10, 4, { isTerminating: true })),
  full(pod(200, 2, { isTerminating: true }), pod(10)),
  full(pod(10, 4, { namespace: 'other' })),
];

/** Test nodes whose Pods are covered by a PodDisruptionBudget, and two without
 *  such Pods for comparison. */
const COVERED: readonly FullNode[] = [
  full(pod(10, 4, { isCovered: true })),
  full(pod(10, 2, { isCovered: true }), pod(20)),
  full(pod(10, 2, { isCovered: true }), pod(10)),
  full(pod(15, 2, { isCovered: true }), pod(15)),
  full(pod(10, 2, { isCovered: true }), pod(10, 2, { isCovered: true })),
  full(pod(10, 1, { isCovered: true }), pod(10, 1, { isCovered: true }),
    pod(200)),
  full(pod(20, 4)),
  full(pod(10, 4)),
];

/** Nodes with a Pod that uses host port 8080. */
const WITH_PORT: readonly FullNode[] = [
  full(pod(10, 1, { hostPort: 8080 })),
  full(pod(20, 1, { hostPort: 8080 }), pod(10, 1)),
  full(pod(10, 1), pod(20, 1, { hostPort: 8080 })),
  full(pod(200, 1, { hostPort: 8080 }), pod(10, 1)),
];

export interface Input {
  readonly pod: v1.Pod;
  readonly on: readonly NodeInfo[];
  readonly budgets: readonly policyv1.PodDisruptionBudget[];
  /** The compact descriptions from which this test case's pending Pod and nodes
   *  were built, used in failure messages. */
  readonly waits: PendingPod;
  readonly nodes: readonly FullNode[];
}

/** The test case's pending Pod, which fits on no node and so triggers
 *  preemption. */
interface PendingPod {
  readonly cpu: number;
  readonly neverPreempts?: true;
  readonly hostPort?: number;
  /** The `disruptionsAllowed` of the test case's PodDisruptionBudget. If this
   *  field is absent, there is no budget. */
  readonly allowed?: number;
  readonly priority?: number;
  /** Where to look if this is the first case that the learner's code fails. */
  readonly look?: string;
}

const PRIORITY = 100;
const HOURS = 3;

/** Yields all inputs in a fixed order, those with fewer nodes first. As in a
 *  cluster, each input has fresh arrays, so the learner's code may sort them in
 *  place. */
export function* inputs(): Generator<Input> {
  let number = 0;
  for (const [waits, nodes] of setups()) {
    number += 1;
    yield inputOf(waits, nodes, number);
  }
}

export type Setup = readonly [waits: PendingPod, nodes: readonly FullNode[]];

function* setups(): Generator<Setup> {
  const all = [...PLAIN, ...OTHERS];
  for (const one of all) yield [{ cpu: 2 }, [one]];
  for (const one of all) yield [{ cpu: 4 }, [one]];
  for (const one of UNUSUAL) yield [{ cpu: 2 }, [one]];
  for (const one of PLAIN) yield [{ cpu: 2, neverPreempts: true }, [one]];
  for (const one of WITH_PORT) yield [{ cpu: 1, hostPort: 8080 }, [one]];
  for (const allowed of [0, 1]) {
    for (const one of COVERED) yield [{ cpu: 2, allowed }, [one]];
  }
  for (const nodes of pairsOf(PLAIN)) yield [{ cpu: 2 }, nodes];
  for (const nodes of pairsOf(all)) {
    if (!nodes.every((each) => PLAIN.includes(each))) yield [{ cpu: 2 }, nodes];
  }
  for (const nodes of pairsOf(all)) yield [{ cpu: 4 }, nodes];
  for (const nodes of pairsOf([...UNUSUAL, ...PLAIN.slice(0, 3)])) {
    yield [{ cpu: 2 }, nodes];
  }
  for (const nodes of pairsOf(WITH_PORT)) {
    yield [{ cpu: 1, hostPort: 8080 }, nodes];
  }
  for (const allowed of [0, 1]) {
    for (const cpu of [2, 4]) {
      for (const nodes of pairsOf(COVERED)) yield [{ cpu, allowed }, nodes];
    }
  }
  const [best, worst, ...others] = PLAIN;
  for (const other of others) {
    yield [{ cpu: 2 }, [worst!, best!, other]];
    yield [{ cpu: 2 }, [best!, worst!, other]];
    yield [{ cpu: 2 }, [other, worst!, best!]];
  }
  yield* SPECIAL_CASES;
}

function* pairsOf(nodes: readonly FullNode[]): Generator<readonly FullNode[]> {
  for (const one of nodes) for (const other of nodes) yield [one, other];
}

function inputOf(
  waits: PendingPod, nodes: readonly FullNode[], number: number,
): Input {
  const { cpu, neverPreempts, hostPort, allowed, priority = PRIORITY } = waits;
  const { namespace = 'default' } = nodes.flatMap(({ there }) => there)
    .find(({ isCovered }) => isCovered) ?? {};
  const pod = podOf('waits', number, {
    priority, containers: [containerOf(cpu, hostPort)],
    ...neverPreempts ? { preemptionPolicy: 'Never' } : {},
  }, { phase: 'Pending' });
  return {
    waits, nodes, pod: deepFreeze(pod),
    on: nodes.map((each, i) => nodeOf(each, i + 1, number)),
    budgets: allowed === undefined ? []
      : [deepFreeze(budgetOf(allowed, namespace))],
  };
}

function nodeOf(
  { there, spec = {}, maxPods = 110 }: FullNode, place: number, number: number,
): NodeInfo {
  const name = `node-${place}`;
  const allocatable = { cpu: '4', memory: '8Gi', pods: String(maxPods) };
  const node = {
    apiVersion: 'v1', kind: 'Node',
    metadata: metadataOf(name, `${name}-${number}`), spec,
    status: { allocatable },
  } as const;
  return {
    node: deepFreeze(node),
    pods: there.map((each, i) =>
      deepFreeze(existingPodOf(each, name, number, i))),
  };
}

function existingPodOf(
  existing: ExistingPod, nodeName: string, number: number, i: number,
): v1.Pod {
  const { priority, cpu, hours = HOURS, phase, isCovered, hostPort } = existing;
  const { isTerminating, namespace = 'default' } = existing;
  const isStarted = hours > 0;
  const built = podOf(nameOf(nodeName, i), number, {
    priority, containers: [containerOf(cpu, hostPort)],
    ...existing.isAssumed ? {} : { nodeName },
    ...existing.neverPreempts ? { preemptionPolicy: 'Never' } : {},
  }, {
    phase: phase ?? (isStarted ? 'Running' : 'Pending'),
    ...isStarted ? { startTime: timeOf(12 - hours) } : {},
  }, isCovered ? { app: 'web' } : {});
  const deleted = isTerminating ? { deletionTimestamp: timeOf(12) } : {};
  const name = nameOf(nodeName, existing.isNamesake ? 0 : i);
  const owned = existing.owner === undefined ? {} : {
    ownerReferences: [{
      apiVersion: 'apps/v1', kind: existing.owner, name: 'owner', uid: 'owner',
      controller: true,
    }],
  };
  return {
    ...built,
    metadata: { ...built.metadata, name, namespace, ...deleted, ...owned },
  };
}

function nameOf(nodeName: string, i: number): string {
  return `${nodeName}-${'abcd'[i]}`;
}

/** Builds a Pod for test case `number`. UIDs are unique although names repeat,
 *  so code that caches by UID does not mix up test cases. */
function podOf(
  name: string, number: number, spec: v1.PodSpec, status: v1.PodStatus,
  labels: Readonly<Record<string, string>> = {},
): v1.Pod {
  const metadata = { ...metadataOf(name, `${name}-${number}`), labels };
  return { apiVersion: 'v1', kind: 'Pod', metadata, spec, status };
}

function containerOf(cpu: number, hostPort?: number): v1.Container {
  return {
    name: 'main',
    ...cpu === 0 ? {} : { resources: { requests: { cpu: String(cpu) } } },
    ...hostPort === undefined ? {}
      : { ports: [{ containerPort: 80, hostPort, protocol: 'TCP' }] },
  };
}

function budgetOf(
  disruptionsAllowed: number, namespace: string,
): policyv1.PodDisruptionBudget {
  return {
    apiVersion: 'policy/v1', kind: 'PodDisruptionBudget',
    metadata: { ...metadataOf('web', 'web'), namespace },
    spec: { selector: { matchLabels: { app: 'web' } } },
    status: { disruptionsAllowed },
  };
}

function metadataOf(name: string, uid: string): v1.Pod['metadata'] {
  return {
    name, namespace: 'default', uid, resourceVersion: '1', generation: 1,
    creationTimestamp: timeOf(0),
  };
}

function timeOf(hour: number): string {
  return `2026-12-01T${String(hour).padStart(2, '0')}:00:00Z`;
}

/** Describes an input, such as 'a Pod of priority 100 that requests 2 CPUs.
 *  node-1 has 4 CPUs and holds node-1-a (priority 10, 4 CPUs)'. */
export function describeInput({ waits, nodes }: Input): string {
  const { cpu, neverPreempts, hostPort, allowed, priority = PRIORITY } = waits;
  const port = hostPort === undefined ? '' : ` and host port ${hostPort}`;
  const policy = neverPreempts ? ' and has the preemptionPolicy Never' : '';
  // Mention ages only if some Pod does not have the default age.
  const isAboutAge = nodes.some(({ there }) =>
    there.some(({ hours }) => hours !== undefined));
  const all = nodes.map(({ there, words }, i) => {
    const name = `node-${i + 1}`;
    const pods = there.map((each, at) => `${
      nameOf(name, each.isNamesake ? 0 : at)} (${
      describePod(isAboutAge ? { hours: HOURS, ...each } : each)})`);
    return `${name} has 4 CPUs${words === undefined ? '' : `, ${words},`
    } and holds ${pods.join(' and ')}`;
  });
  if (allowed !== undefined) {
    all.push(`The budget for app=web allows ${
      allowed === 0 ? 'no disruptions' : 'one disruption'}`);
  }
  return `a Pod of priority ${priority} that requests ${cpuText(cpu)}${port}${
    policy}. ${all.join('. ')}`;
}

function cpuText(cpu: number): string {
  return cpu === 1 ? '1 CPU' : `${cpu} CPUs`;
}

function describePod(existing: ExistingPod): string {
  const { priority, cpu, hours, phase, hostPort, namespace } = existing;
  return [
    `priority ${priority}`, cpu === 0 ? 'no requests' : cpuText(cpu),
    ...hours === undefined ? []
      : [hours === 0 ? 'not started' : `running for ${hours}h`],
    ...phase === undefined ? [] : [phase],
    ...existing.isTerminating ? ['terminating'] : [],
    ...namespace === undefined ? [] : ['in another namespace'],
    ...existing.neverPreempts ? ['preemptionPolicy Never'] : [],
    ...existing.isAssumed ? ['bind in flight'] : [],
    ...existing.owner === undefined ? [] : [`owned by a ${existing.owner}`],
    ...existing.isCovered ? ['app=web'] : [],
    ...hostPort === undefined ? [] : [`host port ${hostPort}`],
  ].join(', ');
}
