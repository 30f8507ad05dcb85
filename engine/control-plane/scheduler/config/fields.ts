// The schema of a KubeSchedulerConfiguration. It includes fields that have no
// effect here, such as those for leader election and parallelism.
// Upstream: staging/src/k8s.io/kube-scheduler/config/v1 and
// component-base/config/v1alpha1.

import { POINTS } from './configuration.ts';

/** The type of a field. A one-element array means a list of that type. */
export type Form = 'text' | 'whole' | 'number' | 'flag' | 'anything'
  | readonly [Form] | Fields;
export interface Fields {
  readonly [name: string]: Form;
}

const TYPE: Fields = { apiVersion: 'text', kind: 'text' };
const PLUGINS: Form = [{ name: 'text', weight: 'whole' }];
const PLUGIN_SET: Form = { enabled: PLUGINS, disabled: PLUGINS };

export const CONFIGURATION: Fields = {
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

const RESOURCES: Form = [{ name: 'text', weight: 'whole' }];
const SHAPE: Form = [{ utilization: 'whole', score: 'whole' }];
const REQUIREMENTS: Form = [{
  key: 'text', operator: 'text', values: ['text'],
}];
const NODE_TERM: Form = {
  matchExpressions: REQUIREMENTS, matchFields: REQUIREMENTS,
};

/** The argument schema of each plugin that takes arguments, by plugin name. */
export const ARGS: Readonly<Record<string, Fields>> = {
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
