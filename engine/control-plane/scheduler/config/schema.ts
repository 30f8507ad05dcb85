// The schema of a KubeSchedulerConfiguration. It includes fields that have no
// effect here, such as those for leader election and parallelism.
// Upstream: staging/src/k8s.io/kube-scheduler/config/v1 and
// component-base/config/v1alpha1.

import { POINTS } from './configuration.ts';

/** The type of a field. A one-element array means a list of that type. */
export type FieldType = 'text' | 'whole' | 'number' | 'flag' | 'anything'
  | readonly [FieldType] | FieldSchema;
export interface FieldSchema {
  readonly [name: string]: FieldType;
}

const TYPE: FieldSchema = { apiVersion: 'text', kind: 'text' };
const PLUGINS: FieldType = [{ name: 'text', weight: 'whole' }];
const PLUGIN_SET: FieldType = { enabled: PLUGINS, disabled: PLUGINS };

export const CONFIGURATION: FieldSchema = {
  ...TYPE,
  parallelism: 'whole',
  leaderElection: {
    leaderElect: 'flag', leaseDuration: 'text', renewDeadline: 'text',
    retryPeriod: 'text', resourceLock: 'text', resourceName: 'text',
    resourceNamespace: 'text',
  },
  clientConnection: {
    kubeconfig: 'text', acceptContentTypes: 'text', contentType: 'text',
    qps: 'number', burst: 'whole',
  },
  enableProfiling: 'flag',
  enableContentionProfiling: 'flag',
  delayCacheUntilActive: 'flag',
  percentageOfNodesToScore: 'whole',
  podInitialBackoffSeconds: 'whole',
  podMaxBackoffSeconds: 'whole',
  profiles: [{
    schedulerName: 'text',
    percentageOfNodesToScore: 'whole',
    plugins: Object.fromEntries([
      ...POINTS, 'multiPoint', 'placementGenerate', 'placementScore',
    ].map((point) => [point, PLUGIN_SET])),
    pluginConfig: [{ name: 'text', args: 'anything' }],
  }],
  extenders: ['anything'],
};

const RESOURCES: FieldType = [{ name: 'text', weight: 'whole' }];
const SHAPE: FieldType = [{ utilization: 'whole', score: 'whole' }];
const REQUIREMENTS: FieldType = [{
  key: 'text', operator: 'text', values: ['text'],
}];
const NODE_TERM: FieldType = {
  matchExpressions: REQUIREMENTS, matchFields: REQUIREMENTS,
};

/** The argument schema of each plugin that takes arguments, by plugin name. */
export const ARGS: Readonly<Record<string, FieldSchema>> = {
  DefaultPreemption: {
    ...TYPE, minCandidateNodesPercentage: 'whole',
    minCandidateNodesAbsolute: 'whole',
  },
  DynamicResources: { ...TYPE, filterTimeout: 'text', bindingTimeout: 'text' },
  InterPodAffinity: {
    ...TYPE, hardPodAffinityWeight: 'whole',
    ignorePreferredTermsOfExistingPods: 'flag',
  },
  NodeAffinity: {
    ...TYPE,
    addedAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: {
        nodeSelectorTerms: [NODE_TERM],
      },
      preferredDuringSchedulingIgnoredDuringExecution: [
        { weight: 'whole', preference: NODE_TERM },
      ],
    },
  },
  NodeResourcesBalancedAllocation: { ...TYPE, resources: RESOURCES },
  NodeResourcesFit: {
    ...TYPE, ignoredResources: ['text'], ignoredResourceGroups: ['text'],
    scoringStrategy: {
      type: 'text', resources: RESOURCES,
      requestedToCapacityRatio: { shape: SHAPE },
    },
  },
  PodTopologySpread: {
    ...TYPE, defaultingType: 'text',
    defaultConstraints: [{
      maxSkew: 'whole', topologyKey: 'text', whenUnsatisfiable: 'text',
      labelSelector: 'anything', minDomains: 'whole',
      nodeAffinityPolicy: 'text', nodeTaintsPolicy: 'text',
      matchLabelKeys: ['text'],
    }],
  },
  VolumeBinding: { ...TYPE, bindTimeoutSeconds: 'whole', shape: SHAPE },
};
