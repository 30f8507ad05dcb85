// The registry of built-in scheduler plugins: the extension points of each, and
// a factory that builds it from its arguments.
// Upstream: pkg/scheduler/framework/plugins/registry.go. Unlike upstream,
// PreFilter and PreScore are not separate hooks: they run as the first half of
// Filter and Score. Plugins that are not simulated can be enabled, but have no
// effect.

import type {
  BindPlugin, FilterPlugin, PermitPlugin, PluginHost, PostBindPlugin,
  PostFilterPlugin, PreBindPlugin, PreEnqueuePlugin, QueueSortPlugin,
  ScorePlugin,
} from '../framework.ts';
import { balancedAllocation } from '../plugins/balanced-allocation.ts';
import { DefaultBinder } from '../plugins/default-binder.ts';
import { dynamicResources } from '../plugins/dynamic-resources.ts';
import { fit, fitFilter, fitScore } from '../plugins/fit.ts';
import { imageLocality } from '../plugins/image-locality.ts';
import { interPodAffinity } from '../plugins/inter-pod-affinity.ts';
import { nodeAffinity } from '../plugins/node-affinity.ts';
import { nodeName } from '../plugins/node-name.ts';
import { nodePorts } from '../plugins/node-ports.ts';
import { nodeUnschedulable } from '../plugins/node-unschedulable.ts';
import { podTopologySpread } from '../plugins/pod-topology-spread.ts';
import { schedulingGates } from '../plugins/scheduling-gates.ts';
import { taintToleration } from '../plugins/taint-toleration.ts';
import { VolumeBinding } from '../plugins/volume-binding.ts';
import {
  defaultPreemption, findCandidate,
} from '../preemption/default-preemption.ts';
import type { Knowledge } from '../profile.ts';
import { prioritySort } from '../queue.ts';
import type { Resources } from '../resources.ts';
import { withAddedAffinity } from './added-affinity.ts';
import { balancedScoreBy, fitScoreBy } from './scoring.ts';
import type {
  Args, BalancedArgs, FitArgs, NodeAffinityArgs, PodAffinityArgs,
  ExtensionPoint, PreemptionArgs, SpreadArgs,
} from './configuration.ts';

/** A plugin's implementation of each extension point. */
export interface PluginHooks {
  readonly preEnqueue?: PreEnqueuePlugin;
  readonly queueSort?: QueueSortPlugin;
  /** Rejects a Pod before any node is examined. Absent if the `filter` hook
   *  already does this. */
  readonly preFilter?: FilterPlugin;
  readonly filter?: FilterPlugin;
  readonly postFilter?: PostFilterPlugin;
  readonly score?: ScorePlugin;
  /** Reserves and prepares what a Pod needs on its node. Upstream splits this
   *  into the Reserve and PreBind extension points. */
  readonly reserve?: PreBindPlugin;
  readonly permit?: PermitPlugin;
  readonly bind?: BindPlugin;
  readonly postBind?: PostBindPlugin;
}

export interface PluginEntry {
  readonly points: readonly ExtensionPoint[];
  readonly make: (given: PluginInputs) => PluginHooks;
}
/** The inputs to a plugin's factory. */
export interface PluginInputs {
  /** The plugin's arguments, or undefined if none are configured. */
  readonly args: Args | undefined;
  readonly knowledge: Knowledge;
  readonly host: PluginHost;
  /** Whether the plugin is enabled at an extension point. */
  readonly isOn: (point: ExtensionPoint) => boolean;
}

const FILTERS: readonly ExtensionPoint[] = ['preFilter', 'filter'];
const SCORES: readonly ExtensionPoint[] = ['preScore', 'score'];

function noEffect(...points: readonly ExtensionPoint[]): PluginEntry {
  return { points, make: () => ({}) };
}

function filterAlone(
  filter: FilterPlugin,
  ...points: ExtensionPoint[]
): PluginEntry {
  return { points: [...points, 'filter'], make: () => ({ filter }) };
}

export const OWN_PLUGINS: Readonly<Record<string, PluginEntry>> = {
  SchedulingGates: {
    points: ['preEnqueue'], make: () => ({ preEnqueue: schedulingGates }),
  },
  PrioritySort: {
    points: ['queueSort'], make: () => ({ queueSort: prioritySort }),
  },
  NodeUnschedulable: filterAlone(nodeUnschedulable),
  NodeName: filterAlone(nodeName),
  TaintToleration: {
    points: ['filter', ...SCORES],
    make: () => ({ filter: taintToleration, score: taintToleration }),
  },
  NodeAffinity: {
    points: [...FILTERS, ...SCORES],
    make({ args }) {
      const { addedAffinity } = args as NodeAffinityArgs | undefined ?? {};
      const plugin = addedAffinity === undefined
        ? nodeAffinity : withAddedAffinity(addedAffinity);
      return { filter: plugin, score: plugin };
    },
  },
  NodePorts: filterAlone(nodePorts, 'preFilter'),
  NodeResourcesFit: {
    points: [...FILTERS, ...SCORES],
    make({ args }) {
      if (args === undefined) return { filter: fit, score: fitScore() };
      return { filter: fitIgnoring(args), score: fitScoreBy(args) };
    },
  },
  VolumeRestrictions: noEffect(...FILTERS),
  NodeVolumeLimits: noEffect(...FILTERS),
  VolumeBinding: {
    points: [...FILTERS, ...SCORES, 'reserve', 'preBind'],
    make({ host }) {
      const plugin = new VolumeBinding(host);
      return { filter: plugin, reserve: plugin };
    },
  },
  VolumeZone: noEffect(...FILTERS),
  PodTopologySpread: {
    points: [...FILTERS, ...SCORES],
    make({ args, knowledge: { selectorsOf } }) {
      const { defaultingType, defaultConstraints = [] }
        = args as SpreadArgs | undefined ?? {};
      const plugin = podTopologySpread(selectorsOf,
        defaultingType === 'List' ? defaultConstraints : undefined);
      return { filter: plugin, score: plugin };
    },
  },
  InterPodAffinity: {
    points: [...FILTERS, ...SCORES],
    make({ args, knowledge: { namespaceLabels } }) {
      const plugin =
        interPodAffinity(namespaceLabels, args as PodAffinityArgs | undefined);
      return { filter: plugin, score: plugin };
    },
  },
  DynamicResources: {
    points: [
      'preEnqueue', ...FILTERS, 'postFilter', ...SCORES, 'reserve', 'preBind',
    ],
    make: () => ({ postFilter: dynamicResources }),
  },
  DefaultPreemption: {
    points: ['preEnqueue', 'postFilter'],
    make({ args, knowledge: { preemption } }) {
      const { minCandidateNodesPercentage, minCandidateNodesAbsolute }
        = args as PreemptionArgs | undefined ?? {};
      const plugin = defaultPreemption(preemption, findCandidate({
        percent: minCandidateNodesPercentage ?? 10,
        least: minCandidateNodesAbsolute ?? 100,
      }));
      return { preEnqueue: plugin, postFilter: plugin };
    },
  },
  NodeResourcesBalancedAllocation: {
    points: SCORES,
    make: ({ args }) => ({
      score: args === undefined
        ? balancedAllocation : balancedScoreBy(args as BalancedArgs),
    }),
  },
  ImageLocality: {
    points: ['score'], make: () => ({ score: imageLocality }),
  },
  DefaultBinder: {
    points: ['bind'], make: ({ host }) => ({ bind: new DefaultBinder(host) }),
  },
  NodeDeclaredFeatures: noEffect(...FILTERS),
};

/** Returns a NodeResourcesFit filter that skips the ignored resources. Only
 *  extended resources can be ignored. */
function fitIgnoring(
  { ignoredResources = [], ignoredResourceGroups = [] }: FitArgs,
): FilterPlugin {
  const isIgnored = (name: string): boolean => name.includes('/')
    && (ignoredResources.includes(name)
      || ignoredResourceGroups.includes(name.split('/')[0]!));
  if (ignoredResources.length + ignoredResourceGroups.length === 0) return fit;
  return {
    ...fit,
    filter({ shape: { requests } }) {
      const others: Resources['others'] = new Map([...requests.others]
        .filter(([name]) => !isIgnored(name)));
      return fitFilter({ ...requests, others });
    },
  };
}
