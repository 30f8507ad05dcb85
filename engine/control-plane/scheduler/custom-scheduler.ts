// A scheduler that delegates filtering, scoring and preemption to custom code,
// such as a learner's exercise solution. It uses the built-in scheduler's
// queue, cache and binding.
// Upstream: no equivalent. The closest thing is a custom scheduler plugin.

import type { NodeName } from '../../machinery/api/meta.ts';
import { isFinished } from '../../machinery/api/pods.ts';
import type { PodDisruptionBudget } from '../../machinery/api/policyv1.ts';
import { poddisruptionbudgets, pods } from '../../machinery/api/resource.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import type {
  Component, ComponentContext,
} from '../../machinery/contract/component.ts';
import type { Informer } from '../../machinery/cache/informer.ts';
import type {
  FilterPlugin, NodeFilter, PluginHost, Profile, Rejection, ScorePlugin,
  Snapshot,
} from './framework.ts';
import type { NodeInfo } from './node-info.ts';
import type { PodInfo } from './pod-info.ts';
import { dynamicResources } from './plugins/dynamic-resources.ts';
import { schedulingGates } from './plugins/scheduling-gates.ts';
import { defaultPreemption } from './preemption/default-preemption.ts';
import type { FindCandidate } from './preemption/default-preemption.ts';
import type { Knowledge } from './profile.ts';
import { schedulerWith } from './scheduler.ts';

/** A node and all Pods assigned to it, including finished ones. */
export interface NodeWithPods {
  readonly node: v1.Node;
  readonly pods: readonly v1.Pod[];
}

/** The scheduling decisions that the custom code supplies. */
export interface SchedulerDecisions {
  /** Returns a reason if the Pod may not run on the node, and undefined if it
   *  may. */
  filter(pod: v1.Pod, on: NodeWithPods): string | undefined;
  /** Scores the feasible nodes. If this method is absent, the first feasible
   *  node in name order is chosen, and `filter` is not called for the nodes
   *  after it. */
  score?(
    pod: v1.Pod,
    feasible: readonly NodeWithPods[],
  ): ReadonlyMap<NodeName, number>;
  /** Picks a node and the Pods to preempt on it, for a Pod that fits nowhere.
   *  Returns undefined to preempt nothing. This method is also called for Pods
   *  with preemptionPolicy Never. Each node's Pod list includes the Pods of
   *  equal or higher priority that are nominated to that node. If this method
   *  is absent, nothing is preempted. */
  choose?(
    pod: v1.Pod,
    nodes: readonly NodeWithPods[],
    budgets: readonly PodDisruptionBudget[],
  ): Victims | undefined;
  /** Returns true for a Pod that this scheduler should ignore. */
  leaves?(pod: v1.Pod): boolean;
}
export interface Victims {
  readonly nodeName: NodeName;
  readonly victims: readonly v1.Pod[];
}

/** Creates the scheduler. `begin` supplies the custom code, and is called each
 *  time the scheduler starts or restarts. */
export function schedulerBy(
  begin: (ctx: ComponentContext) => SchedulerDecisions,
): Component {
  return schedulerWith({
    profiles: (knowledge, host) =>
      [profileBy(begin(host.ctx), knowledge, host)],
    isNarrow: true, budgets: poddisruptionbudgets, pods: {},
  });
}

const NAME = 'Given';

function profileBy(
  given: SchedulerDecisions,
  { preemption }: Knowledge,
  { ctx }: PluginHost,
): Profile {
  const nodes = new GivenNodes(ctx.informer(pods));
  const { leaves } = given;
  return {
    schedulerName: ctx.flags['scheduler-name'] ?? 'default-scheduler',
    preEnqueue: [schedulingGates, {
      name: NAME,
      preEnqueue: ({ pod }) =>
        (leaves?.(pod) === true ? 'another has to place it' : undefined),
    }],
    filters: [filterBy(given, nodes)],
    scores: [{ plugin: scoreBy(given, nodes), weight: 1 }],
    postFilters: [dynamicResources, given.choose === undefined
      ? defaultPreemption()
      : defaultPreemption(preemption, findBy(given.choose.bind(given), nodes),
        true)],
  };
}

function filterBy(given: SchedulerDecisions, nodes: GivenNodes): FilterPlugin {
  const isFirstBest = given.score === undefined && given.choose === undefined;
  return {
    name: NAME,
    // Disables result caching, because the custom filter's inputs are unknown.
    scope: 'cluster',
    filter({ pod }, snapshot) {
      const ask: NodeFilter = (info) => {
        const on = nodes.of(info);
        const reason = given.filter(pod, on);
        if (reason === undefined) return undefined;
        return {
          plugin: NAME, reasons: [String(reason)],
          get isResolvable() {
            return given.filter(pod, { ...on, pods: [] }) === undefined;
          },
        };
      };
      return isFirstBest ? upToFirst(snapshot.nodes, ask) : ask;
    },
    isHelpedBy: () => true,
  };
}

const NOT_ASKED: Rejection =
  { plugin: NAME, reasons: ['another node will do'], isResolvable: false };

/** Filters nodes in name order and stops at the first that fits. */
function upToFirst(all: readonly NodeInfo[], ask: NodeFilter): NodeFilter {
  const said = new Map<NodeInfo, Rejection | undefined>();
  const askAll = (): void => {
    for (const info of [...all].sort((a, b) => (a.name < b.name ? -1 : 1))) {
      const rejection = ask(info);
      said.set(info, rejection);
      if (rejection === undefined) return;
    }
  };
  return (info) => {
    // Preemption passes modified copies of nodes, which must be filtered
    // directly.
    if (!all.includes(info)) return ask(info);
    if (said.size === 0) askAll();
    return said.has(info) ? said.get(info) : NOT_ASKED;
  };
}

function scoreBy(given: SchedulerDecisions, nodes: GivenNodes): ScorePlugin {
  return {
    name: NAME,
    scope: 'cluster',
    score({ pod }, _, feasible) {
      const [first] = feasible.map(({ name }) => name).sort();
      const scores = given.score?.(pod, feasible.map((info) => nodes.of(info)))
        ?? new Map([[first, 1]]);
      return { scoreOf: ({ name }) => scores.get(name) ?? 0 };
    },
  };
}

function findBy(
  choose: NonNullable<SchedulerDecisions['choose']>,
  nodes: GivenNodes,
): FindCandidate {
  return (pod, rejections, { snapshot }, host) => {
    const asked = [...rejections.keys()].map((info) =>
      withExpected(nodes.of(info), pod, snapshot));
    const chosen = choose(pod.pod, asked, host?.budgets() ?? []);
    if (chosen === undefined) {
      return asked.map(() => ({
        plugin: NAME, isResolvable: false,
        reasons: ['No preemption victims found for incoming pod'],
      }));
    }
    const uids = new Set(chosen.victims.map(({ metadata: { uid } }) => uid));
    const victims = snapshot.nodes.flatMap((info) =>
      [...info.pods].filter(({ uid }) => uids.has(uid)));
    return { nodeName: chosen.nodeName, victims, violations: 0 };
  };
}

/** Adds the Pods that are nominated to the node and have at least this Pod's
 *  priority. This Pod may not take the capacity that was freed for them. */
function withExpected(
  on: NodeWithPods, { uid, priority }: PodInfo, { nominations }: Snapshot,
): NodeWithPods {
  const expected = [...nominations?.on(on.node.metadata.name) ?? []]
    .filter((other) => other.uid !== uid && other.priority >= priority);
  if (expected.length === 0) return on;
  return { ...on, pods: [...on.pods, ...expected.map(({ pod }) => pod)] };
}

/** Builds the node views for the custom code. They include finished Pods, which
 *  the scheduler's cache omits. */
class GivenNodes {
  /** Finished Pods, by node name and then by UID. */
  readonly #finished = new Map<NodeName, Map<string, v1.Pod>>();

  constructor(informer: Informer<v1.Pod>) {
    const add = (pod: v1.Pod): void => {
      const { nodeName } = pod.spec;
      if (nodeName === undefined || !isFinished(pod)) return;
      let there = this.#finished.get(nodeName);
      if (there === undefined) {
        this.#finished.set(nodeName, there = new Map());
      }
      there.set(pod.metadata.uid, pod);
    };
    informer.onAdd(add);
    informer.onUpdate((_, pod) => add(pod));
    informer.onDelete(({ metadata, spec: { nodeName = '' } }) => {
      this.#finished.get(nodeName)?.delete(metadata.uid);
    });
  }

  of({ node, name, pods: there }: NodeInfo): NodeWithPods {
    return {
      node,
      pods: [
        ...Array.from(there, ({ pod }) => pod),
        ...this.#finished.get(name)?.values() ?? [],
      ],
    };
  }
}
