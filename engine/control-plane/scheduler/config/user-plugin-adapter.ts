// Adapts a custom plugin to the interfaces that the built-in plugins implement.
// Upstream: WithPlugin of cmd/kube-scheduler/app/server.go. The messages match
// upstream's.

import type { NodeName } from '../../../machinery/api/meta.ts';
import type {
  PluginHost, PreBindPlugin, Queued, Scorer,
} from '../framework.ts';
import { MAX_NODE_SCORE } from '../framework.ts';
import type { NodeInfo } from '../node-info.ts';
import { orFailure, PluginFailure } from '../plugin-failure.ts';
import type { PodInfo } from '../pod-info.ts';
import { POINTS } from './configuration.ts';
import type { Args, ExtensionPoint } from './configuration.ts';
import type { PluginInputs, PluginHooks, PluginEntry }
  from './plugin-registry.ts';
import type {
  PluginHandle, PluginNode, QueuedPod, SchedulerPlugin,
} from './user-plugin.ts';

/** Creates the registry entry for a custom plugin. Throws a readable Error if
 *  it implements no extension point. */
export function registered(plugin: SchedulerPlugin): PluginEntry {
  const methods: Partial<
    Readonly<Record<ExtensionPoint | 'unreserve', unknown>>
  > = plugin;
  const has = (method: ExtensionPoint | 'unreserve'): boolean =>
    typeof methods[method] === 'function';
  const points = POINTS.filter((point) =>
    has(point) || (point === 'reserve' && has('unreserve')));
  if (points.length === 0) {
    throw new Error(`expected the plugin "${plugin.name}" to have one of the `
      + `methods ${POINTS.filter((point) => point !== 'preScore').join(', ')}`);
  }
  return { points, make: (given) => partsOf(plugin, given) };
}

function partsOf(plugin: SchedulerPlugin, given: PluginInputs): PluginHooks {
  const { name } = plugin;
  const handle = handleFor(name, given.host, given.args ?? {});
  return {
    ...filtersOf(plugin, handle),
    reserve: reserveOf(plugin, handle, given.isOn),
    preEnqueue: {
      name,
      preEnqueue({ pod }) {
        let failure: string | undefined;
        const reason = orFailure(
          () => guarded(`PreEnqueue plugin "${name}"`, () =>
            plugin.preEnqueue!(pod, handle)),
          ({ message }) => (failure = message),
        );
        return reason ?? failure;
      },
    },
    queueSort: {
      name,
      isBefore: (a, b) =>
        plugin.queueSort!(queuedPod(a), queuedPod(b), handle),
    },
    score: {
      name, scope: 'cluster',
      score: ({ pod }, _, feasible) => scorerOf(plugin, handle, pod, feasible),
    },
    permit: {
      name,
      permit: ({ pod }, { name: nodeName }) =>
        guarded(`Permit plugin "${name}"`, () =>
          plugin.permit!(pod, nodeName, handle) ?? undefined),
    },
    bind: {
      name, bind: ({ pod }, nodeName) => plugin.bind!(pod, nodeName, handle),
    },
    postBind: {
      name,
      postBind: ({ pod }, nodeName) => orFailure(
        () => guarded(`PostBind plugin "${name}"`, () =>
          plugin.postBind!(pod, nodeName, handle)),
        ({ message }) => handle.log(message),
      ),
    },
  };
}

/** Runs plugin code and converts anything it throws into a PluginFailure for
 *  this Pod. */
function guarded<T>(what: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    const text = error instanceof Error ? error.message : String(error);
    throw new PluginFailure(`running ${what}: ${text}`, { cause: error });
  }
}

function handleFor(
  name: string,
  { ctx, waiting }: PluginHost,
  args: Args,
): PluginHandle {
  return {
    ...ctx, args,
    waitingPods: {
      * [Symbol.iterator]() {
        for (const each of waiting) {
          yield {
            pod: each.info.pod, nodeName: each.nodeName,
            allow: () => each.allow(name),
            reject: (reason: string) => each.reject(name, reason),
          };
        }
      },
    },
  };
}

function queuedPod({ info: { pod }, since, order }: Queued): QueuedPod {
  return { pod, since, order };
}

function nodeOf({ node, pods }: NodeInfo): PluginNode {
  return { node, pods: Array.from(pods, ({ pod }) => pod) };
}

function filtersOf(
  plugin: SchedulerPlugin,
  handle: PluginHandle,
): Pick<PluginHooks, 'preFilter' | 'filter' | 'postFilter'> {
  const { name } = plugin;
  const general = { name, isHelpedBy: () => true };
  return {
    preFilter: {
      ...general, scope: 'node', filter: () => undefined,
      preFilter: ({ pod }) =>
        guarded(`PreFilter plugin "${name}"`, () =>
          plugin.preFilter!(pod, handle)),
    },
    filter: {
      ...general, scope: 'cluster',
      filter: ({ pod }) => (info) => {
        const reasonOn = (node: PluginNode): string | undefined =>
          guarded(`"${name}" filter plugin`, () =>
            plugin.filter!(pod, node, handle));
        const there = nodeOf(info);
        const reason = reasonOn(there);
        if (reason === undefined) return undefined;
        return {
          plugin: name, reasons: [String(reason)],
          get isResolvable() {
            return reasonOn({ ...there, pods: [] }) === undefined;
          },
        };
      },
    },
    postFilter: {
      name,
      postFilter({ pod }, rejections) {
        const reasons = new Map([...rejections].map(([node, rejection]) =>
          [node.name, rejection.reasons.join(', ')]));
        const found = guarded(`PostFilter plugin "${name}"`, () =>
          plugin.postFilter!(pod, reasons, handle)) ?? '';
        return typeof found === 'string' ? { message: found } : found;
      },
    },
  };
}

function scorerOf(
  plugin: SchedulerPlugin,
  handle: PluginHandle,
  pod: PodInfo['pod'],
  feasible: readonly NodeInfo[],
): Scorer {
  const { name } = plugin;
  const what = `Score plugin "${name}"`;
  return {
    scoreOf: (info) =>
      guarded(what, () => plugin.score!(pod, nodeOf(info), handle)),
    normalize(scores) {
      const given = new Map<NodeName, number>(
        feasible.map((info, i) => [info.name, scores[i]!]));
      const normal = guarded(what, () =>
        plugin.normalize?.(given, pod, handle) ?? given);
      for (const [i, info] of feasible.entries()) {
        const score = normal.get(info.name);
        if (score === undefined || !(score >= 0 && score <= MAX_NODE_SCORE)) {
          throw new PluginFailure(`plugin "${name}" returns an invalid score ${
            score}, it should in the range of [0, ${
            MAX_NODE_SCORE}] after normalizing`);
        }
        scores[i] = Math.trunc(score);
      }
    },
  };
}

function reserveOf(
  plugin: SchedulerPlugin,
  handle: PluginHandle,
  isOn: PluginInputs['isOn'],
): PreBindPlugin {
  const { name } = plugin;
  return {
    name,
    * prepare() {},
    reserve({ pod }, { name: nodeName }) {
      const reason = isOn('reserve') ? guarded(`Reserve plugin "${name}"`, () =>
        plugin.reserve?.(pod, nodeName, handle)) : undefined;
      if (typeof reason === 'string') {
        return { plugin: name, reasons: [reason], isResolvable: true };
      }
      return {
        plugin: name,
        * preBind() {
          if (isOn('preBind')) yield* plugin.preBind!(pod, nodeName, handle);
        },
        unreserve: () => plugin.unreserve?.(pod, nodeName, handle),
      };
    },
  };
}
