// Placements of the real scheduler, Pod after Pod: the same nodes are
// feasible, every plugin gives them the same scores, and whoever fits
// nowhere is told so in the same words.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { createRandom } from '../../engine/kernel/random.ts';
import { matchesLabels } from '../../engine/machinery/api/selectors.ts';
import type * as v1 from '../../engine/machinery/api/v1.ts';
import { Cache } from '../../engine/control-plane/scheduler/cache.ts';
import { SchedulingCycle }
  from '../../engine/control-plane/scheduler/cycle.ts';
import type { Decision, Placed }
  from '../../engine/control-plane/scheduler/cycle.ts';
import type { PluginHost, Profile }
  from '../../engine/control-plane/scheduler/framework.ts';
import { podInfoOf } from '../../engine/control-plane/scheduler/pod-info.ts';
import type { PreemptionHost }
  from '../../engine/control-plane/scheduler/preemption/default-preemption.ts';
import { OWN_PLUGINS }
  from '../../engine/control-plane/scheduler/config/plugin-registry.ts';
import { optionsOf }
  from '../../engine/control-plane/scheduler/config/profiles.ts';
import { readConfiguration }
  from '../../engine/control-plane/scheduler/config/read.ts';
import { documentsIn } from '../../engine/kubectl/index.ts';

const FOLDER = new URL('../../recordings/scheduler/', import.meta.url);

interface Table {
  readonly table: string;
  /** A sentence instead, where nothing was configured. */
  readonly scheduler: string | { readonly config: unknown };
  readonly nodes: readonly TableNode[];
  readonly services: readonly v1.Service[];
  readonly priorityClasses: readonly {
    readonly metadata: { readonly name: string };
    readonly value: number;
    readonly preemptionPolicy?: string;
  }[];
  readonly pods: readonly Placement[];
}
interface TableNode {
  readonly name: string;
  readonly allocatable: Readonly<Record<string, string>>;
  readonly labels: Readonly<Record<string, string>>;
  readonly taints?: readonly v1.Taint[];
  readonly unschedulable?: boolean;
  readonly images?: readonly v1.ContainerImage[];
}
interface Placement {
  readonly pod: v1.Pod;
  readonly node: string | null;
  readonly message?: string;
  readonly scores?: Readonly<Record<string, Readonly<Record<string, number>>>>;
  readonly best?: readonly string[];
  readonly victims?: readonly string[];
  readonly nominatedNodeName?: string | null;
}

for (const file of readdirSync(FOLDER).sort()) {
  const table = JSON.parse(readFileSync(new URL(file, FOLDER), 'utf8'));
  test(`${file} is decided as the real scheduler did`, () => {
    assert.deepEqual(differences(table), []);
  });
}

function differences(table: Table): string[] {
  const cache = new Cache();
  for (const node of table.nodes) cache.setNode(nodeOf(node));
  const victims: string[] = [];
  const preemption: PreemptionHost = {
    random: createRandom('1'),
    * prepare() {},
    budgets: () => [],
    isEvictingFor: () => false,
    evict(_, candidate) {
      victims.push(...candidate.victims.map(({ uid }) => uid));
    },
  };
  const cycles = new Map(profilesOf(table, preemption).map((profile) =>
    [profile.schedulerName, new SchedulingCycle(profile, createRandom('1'))]));
  const priorities = new Map<string, number>();
  const found: string[] = [];
  for (const placement of table.pods) {
    const pod = admitted(placement.pod, table);
    const info = podInfoOf(pod);
    const { schedulerName = 'default-scheduler' } = pod.spec;
    const cycle = cycles.get(schedulerName)!;
    priorities.set(info.uid, info.priority);
    victims.length = 0;
    let decision = cycle.run(info, cache);
    const differences = [];
    if ((placement.victims ?? []).length > 0) {
      differences.push(...compareVictims(placement, decision, victims,
        (name) => priorities.get(name)!));
      for (const uid of placement.victims!) {
        cache.removePod({ metadata: { uid } } as v1.Pod);
      }
      cache.nominations.set(info, placement.nominatedNodeName!);
      decision = cycle.run(info, cache);
      cache.nominations.remove(info.uid);
    }
    differences.push(...compare(placement, decision));
    found.push(...differences.map((line) => `${pod.metadata.name}: ${line}`));
    if (placement.node !== null) cache.assume(info, placement.node);
  }
  return found;
}

/**
 * Compares how important the Pods were that had to leave. No kubelet ran there,
 * so no Pod had started, and of equally important ones the real scheduler took
 * any.
 */
function compareVictims(
  { message, nominatedNodeName, victims = [] }: Placement,
  decision: Decision,
  given: readonly string[],
  priorityOf: (name: string) => number,
): string[] {
  if (decision.nodeName !== undefined) return [`placed ${decision.nodeName}`];
  const words = (names: readonly string[]): string =>
    names.map(priorityOf).sort((a, b) => a - b).join();
  const expected = `${message} ${words(victims)}`;
  const found = `${decision.message} ${words(given)}`;
  if (!decision.nominatedNodeName) return ['nominated nowhere'];
  return expected === found ? []
    : [`expected "${expected}" on ${nominatedNodeName}, found "${found}" on ${
      decision.nominatedNodeName}`];
}

function compare(placement: Placement, decision: Decision): string[] {
  const { message, node, best = [] } = placement;
  if (decision.nodeName === undefined) {
    if (message === decision.message) return [];
    return [`expected "${message ?? node}", found "${decision.message}"`];
  }
  if (node === null) {
    return [`expected "${message}", found ${decision.nodeName}`];
  }
  const found = compareScores(placement, decision);
  if (!best.includes(decision.nodeName)) {
    found.push(`expected one of ${best}, found ${decision.nodeName}`);
  }
  return found;
}

/** Scores are only there where several nodes were feasible. */
function compareScores(placement: Placement, decision: Placed): string[] {
  const { scores = {} } = placement;
  const names = decision.feasible.map(({ name }) => name);
  const expected = Object.keys(scores);
  if (expected.length === 0) return names.length === 1 ? [] : ['no scores'];
  const found: string[] = [];
  if ([...names].sort().join() !== [...expected].sort().join()) {
    found.push(`expected feasible ${expected}, found ${names}`);
  }
  names.forEach((name, i) => {
    const { DynamicResources: _, ...wanted } = scores[name] ?? {};
    const given = Object.fromEntries(decision.scores
      .map((plugin) => [plugin.name, plugin.scores[i]!]));
    if (same(wanted, given)) return;
    found.push(`${name}: expected ${text(wanted)}, found ${text(given)}`);
  });
  return found;
}

function text(scores: Readonly<Record<string, number>>): string {
  return JSON.stringify(Object.entries(scores).sort());
}

function same(
  a: Readonly<Record<string, number>>,
  b: Readonly<Record<string, number>>,
): boolean {
  return text(a) === text(b);
}

/** Gives the profiles that the real scheduler had, by its own configuration. */
function profilesOf(
  { scheduler, services }: Table, preemption: PreemptionHost,
): readonly Profile[] {
  const configuration = typeof scheduler === 'string' ? {}
    : readConfiguration(JSON.stringify(scheduler.config), documentsIn);
  const { profiles } =
    optionsOf(configuration, new Map(Object.entries(OWN_PLUGINS)));
  return profiles({
    preemption,
    selectorsOf: ({ metadata: { labels } }) => services
      .map(({ spec }) => ({ matchLabels: spec.selector }))
      .filter((selector) => matchesLabels(selector, labels)),
    namespaceLabels: () => ({}),
  }, {} as PluginHost);
}

function nodeOf(node: TableNode): v1.Node {
  const { name, labels, allocatable, images, taints, unschedulable } = node;
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: {
      name, labels: { 'kubernetes.io/hostname': name, ...labels },
    },
    spec: { taints, unschedulable },
    status: { allocatable, images },
  } as unknown as v1.Node;
}

/** What the API server makes of a Pod before a scheduler sees it. */
function admitted(pod: v1.Pod, { priorityClasses }: Table): v1.Pod {
  const { spec, metadata } = pod;
  const priorityClass = priorityClasses.find((each) =>
    each.metadata.name === spec.priorityClassName);
  const withRequests = (container: v1.Container): v1.Container => {
    const { resources } = container;
    const requests = { ...resources?.limits, ...resources?.requests };
    return { ...container, resources: { ...resources, requests } };
  };
  return {
    ...pod,
    metadata: { ...metadata, namespace: 'default', uid: metadata.name },
    spec: {
      ...spec,
      containers: spec.containers.map(withRequests),
      initContainers: spec.initContainers?.map(withRequests),
      priority: priorityClass?.value ?? 0,
      preemptionPolicy: priorityClass?.preemptionPolicy,
    },
  } as v1.Pod;
}
