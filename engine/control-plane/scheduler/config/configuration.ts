// The types of KubeSchedulerConfiguration, the scheduler's configuration file.
// Upstream: staging/src/k8s.io/kube-scheduler/config/v1. Only the fields that
// are used here. config/schema.ts lists all accepted fields.

import type { NodeAffinity } from '../../../machinery/api/affinity.ts';
import type * as v1 from '../../../machinery/api/v1.ts';

export interface SchedulerConfiguration {
  readonly percentageOfNodesToScore?: number;
  readonly podInitialBackoffSeconds?: number;
  readonly podMaxBackoffSeconds?: number;
  readonly profiles?: readonly ProfileConfiguration[];
  readonly extenders?: readonly unknown[];
  readonly parallelism?: number;
}

export interface ProfileConfiguration {
  readonly schedulerName?: string;
  readonly percentageOfNodesToScore?: number;
  readonly plugins?: PluginSets;
  readonly pluginConfig?: readonly PluginConfig[];
}

export interface PluginConfig {
  readonly name: string;
  readonly args?: Args;
}
export type Args = Readonly<Record<string, unknown>>;

/** The scheduling framework's extension points. Upstream validates them in this
 *  order. Using the same order gives an invalid configuration the same first
 *  error. */
export const POINTS = [
  'preFilter', 'filter', 'postFilter', 'reserve', 'preScore', 'score',
  'preBind', 'bind', 'postBind', 'permit', 'preEnqueue', 'queueSort',
] as const;
export type ExtensionPoint = typeof POINTS[number];

/** Plugins by extension point. A plugin under 'multiPoint' applies to every
 *  point that it implements. */
export type PluginSets = Partial<Readonly<
  Record<ExtensionPoint | 'multiPoint', PluginSet>>>;
export interface PluginSet {
  readonly enabled?: readonly Plugin[];
  readonly disabled?: readonly Plugin[];
}
export interface Plugin {
  /** The plugin's name. In a `disabled` list, '*' means all plugins. */
  readonly name: string;
  readonly weight?: number;
}

export interface ResourceSpec {
  readonly name: string;
  readonly weight?: number;
}
export interface ShapePoint {
  /** Resource utilization, in percent. */
  readonly utilization: number;
  /** The score at that utilization, from 0 to 10. */
  readonly score: number;
}

export interface FitArgs {
  readonly ignoredResources?: readonly string[];
  readonly ignoredResourceGroups?: readonly string[];
  readonly scoringStrategy?: {
    readonly type?: string;
    readonly resources?: readonly ResourceSpec[];
    readonly requestedToCapacityRatio?: {
      readonly shape?: readonly ShapePoint[];
    };
  };
}
export interface BalancedArgs {
  readonly resources?: readonly ResourceSpec[];
}
export interface SpreadArgs {
  readonly defaultConstraints?: readonly v1.TopologySpreadConstraint[];
  readonly defaultingType?: string;
}
export interface PodAffinityArgs {
  readonly hardPodAffinityWeight?: number;
  readonly ignorePreferredTermsOfExistingPods?: boolean;
}
export interface NodeAffinityArgs {
  readonly addedAffinity?: NodeAffinity;
}
export interface PreemptionArgs {
  readonly minCandidateNodesPercentage?: number;
  readonly minCandidateNodesAbsolute?: number;
}
