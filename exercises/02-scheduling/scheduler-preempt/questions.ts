// Pods and full nodes about which your choice is asked without a cluster: one
// node, all pairs, and some threes.

import type { policyv1, v1 } from '#engine';
import { deepFreeze } from '#kit';
import type { NodeInfo, Preemption } from './contract.ts';
import { COVERED, OTHERS, PLAIN, WITH_PORT } from './nodes.ts';
import type { FullNode, There } from './nodes.ts';

export interface Question {
  readonly pod: v1.Pod;
  readonly on: readonly NodeInfo[];
  readonly budgets: readonly policyv1.PodDisruptionBudget[];
  /** Pod and nodes as they were described. */
  readonly waits: Waits;
  readonly nodes: readonly FullNode[];
}

/** Describes the Pod that fits nowhere. */
interface Waits {
  readonly cpu: number;
  readonly isModest?: true;
  readonly hostPort?: number;
  /** Evictions that the budget of the covered Pods allows. */
  readonly allowed?: number;
}

export const PRIORITY = 100;
const HOURS = 3;

/** Gives them in the same order each time, those with fewer nodes first. Their
 *  lists are new, as in a cluster: who sorts one in place harms nobody. */
export function* questions(): Generator<Question> {
  let number = 0;
  for (const [waits, nodes] of asked()) {
    number += 1;
    yield questionOf(waits, nodes, number);
  }
}

type Asked = readonly [waits: Waits, nodes: readonly FullNode[]];

function* asked(): Generator<Asked> {
  const all = [...PLAIN, ...OTHERS];
  for (const one of all) yield [{ cpu: 2 }, [one]];
  for (const one of all) yield [{ cpu: 4 }, [one]];
  for (const one of PLAIN) yield [{ cpu: 2, isModest: true }, [one]];
  for (const one of WITH_PORT) yield [{ cpu: 1, hostPort: 8080 }, [one]];
  for (const allowed of [0, 1]) {
    for (const one of COVERED) yield [{ cpu: 2, allowed }, [one]];
  }
  for (const nodes of pairsOf(PLAIN)) yield [{ cpu: 2 }, nodes];
  for (const nodes of pairsOf(all)) {
    if (!nodes.every((each) => PLAIN.includes(each))) yield [{ cpu: 2 }, nodes];
  }
  for (const nodes of pairsOf(all)) yield [{ cpu: 4 }, nodes];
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
}

function* pairsOf(nodes: readonly FullNode[]): Generator<readonly FullNode[]> {
  for (const one of nodes) for (const other of nodes) yield [one, other];
}

function questionOf(
  waits: Waits, nodes: readonly FullNode[], number: number,
): Question {
  const { cpu, isModest, hostPort, allowed } = waits;
  const pod = podOf('waits', number, {
    priority: PRIORITY, containers: [containerOf(cpu, hostPort)],
    ...isModest ? { preemptionPolicy: 'Never' } : {},
  }, { phase: 'Pending' });
  return {
    waits, nodes, pod: deepFreeze(pod),
    on: nodes.map((each, i) => nodeOf(each, i + 1, number)),
    budgets: allowed === undefined ? [] : [deepFreeze(budgetOf(allowed))],
  };
}

function nodeOf(
  { there, spec = {} }: FullNode, place: number, number: number,
): NodeInfo {
  const name = `node-${place}`;
  const allocatable = { cpu: '4', memory: '8Gi', pods: '110' };
  const node = {
    apiVersion: 'v1', kind: 'Node',
    metadata: metadataOf(name, `${name}-${number}`), spec,
    status: { allocatable },
  } as const;
  return {
    node: deepFreeze(node),
    pods: there.map((each, i) => deepFreeze(thereOf(each, name, number, i))),
  };
}

function thereOf(
  { priority, cpu, hours = HOURS, phase, isCovered, hostPort }: There,
  nodeName: string, number: number, i: number,
): v1.Pod {
  const isStarted = hours > 0;
  return podOf(`${nodeName}-${'abcd'[i]}`, number, {
    nodeName, priority, containers: [containerOf(cpu, hostPort)],
  }, {
    phase: phase ?? (isStarted ? 'Running' : 'Pending'),
    ...isStarted ? { startTime: timeOf(12 - hours) } : {},
  }, isCovered ? { app: 'web' } : {});
}

/** Gives each a uid of its own: what is remembered of one says nothing of the
 *  next, whatever their names are. */
function podOf(
  name: string, number: number, spec: v1.PodSpec, status: v1.PodStatus,
  labels: Readonly<Record<string, string>> = {},
): v1.Pod {
  const metadata = { ...metadataOf(name, `${name}-${number}`), labels };
  return { apiVersion: 'v1', kind: 'Pod', metadata, spec, status };
}

function containerOf(cpu: number, hostPort?: number): v1.Container {
  return {
    name: 'main', resources: { requests: { cpu: String(cpu) } },
    ...hostPort === undefined ? {}
      : { ports: [{ containerPort: 80, hostPort, protocol: 'TCP' }] },
  };
}

function budgetOf(disruptionsAllowed: number): policyv1.PodDisruptionBudget {
  return {
    apiVersion: 'policy/v1', kind: 'PodDisruptionBudget',
    metadata: metadataOf('web', 'web'),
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

// ---- answers as text ----

/** 'node-2: a b' for the first two Pods of node-2; 'nobody'. What is no answer
 *  is told as such. */
export function textOf(chosen: Preemption | undefined): string {
  if (chosen === undefined) return 'nobody';
  const { nodeName, victims } = chosen ?? {};
  if (!Array.isArray(victims)) return `no list of victims on ${nodeName}`;
  const names = victims.map((victim: v1.Pod) => victim?.metadata?.name ?? '');
  if (!names.every((name) => name.startsWith(`${nodeName}-`))) {
    return `somebody who is not on ${nodeName}`;
  }
  const letters = names.map((name) => name.slice(-1));
  return `${nodeName}: ${[...new Set(letters)].sort().join(' ')}`;
}

/** 'a Pod of priority 100 and 2 cpu (node-1: 2 cpu at 10, 2 cpu at 20)' */
export function wordsOf({ waits, nodes }: Question): string {
  const { cpu, isModest, hostPort, allowed } = waits;
  const port = hostPort === undefined ? '' : ` with host port ${hostPort}`;
  const policy = isModest ? ' whose preemptionPolicy is Never' : '';
  // Ages are told where one is another than that of all.
  const isAboutAge = nodes.some(({ there }) =>
    there.some(({ hours }) => hours !== undefined));
  const all = nodes.map((node, i) => `node-${i + 1}${
    node.words === undefined ? '' : `, ${node.words}`}: ${
    node.there.map((each) => thereInWords(isAboutAge
      ? { hours: HOURS, ...each } : each)).join(', ')}`);
  if (allowed !== undefined) {
    all.push(`a budget lets ${allowed === 0 ? 'nobody' : 'one'} of app=web go`);
  }
  return `a Pod of priority ${PRIORITY} and ${cpu} cpu${port}${policy} (${
    all.join('; ')})`;
}

function thereInWords(
  { priority, cpu, hours, phase, isCovered, hostPort }: There,
): string {
  const more = [
    ...hours === undefined ? []
      : [hours === 0 ? 'not started' : `for ${hours}h`],
    ...phase === undefined ? [] : [phase],
    ...isCovered ? ['app=web'] : [],
    ...hostPort === undefined ? [] : [`host port ${hostPort}`],
  ];
  return `${cpu} cpu at ${priority}${
    more.length === 0 ? '' : ` (${more.join(', ')})`}`;
}
