// Tests parsing and validating a KubeSchedulerConfiguration.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { OWN_PLUGINS }
  from
  '../../../../../engine/control-plane/scheduler/config/plugin-registry.ts';
import { optionsOf }
  from '../../../../../engine/control-plane/scheduler/config/profiles.ts';
import { readConfiguration }
  from '../../../../../engine/control-plane/scheduler/config/read.ts';
import { documentsIn } from '../../../../../engine/kubectl/index.ts';

const HEAD = `apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
`;
const PACKER = `${HEAD}profiles:
- schedulerName: packer
  pluginConfig:
  - name: NodeResourcesFit
    args:
      scoringStrategy:
        type: MostAllocated
`;

function read(text: string): unknown {
  const configuration = readConfiguration(text, documentsIn);
  optionsOf(configuration, new Map(Object.entries(OWN_PLUGINS)));
  return configuration;
}

function complaint(text: string): string {
  try {
    read(text);
  } catch (error) {
    return (error as Error).message;
  }
  return 'none';
}

test('reads a file in each form in which people save it', () => {
  const expected = read(PACKER);
  for (const text of [
    `\ufeff${PACKER}`,
    PACKER.replaceAll('\n', '\r\n'),
    PACKER.replaceAll('\n', '\r'),
    `# The scheduler of the quay\n\n---\n${PACKER}`,
    `${PACKER}...\n`,
    JSON.stringify({
      apiVersion: 'kubescheduler.config.k8s.io/v1',
      kind: 'KubeSchedulerConfiguration',
      profiles: [{
        schedulerName: 'packer',
        pluginConfig: [{
          name: 'NodeResourcesFit',
          args: { scoringStrategy: { type: 'MostAllocated' } },
        }],
      }],
    }),
  ]) assert.deepEqual(read(text), expected, text);
});

const TYPE_LINES = 'apiVersion: kubescheduler.config.k8s.io/v1 and kind: '
  + 'KubeSchedulerConfiguration';

test('says what stands in the way of reading a file', () => {
  const all = [
    `The scheduler of the quay\n\n${PACKER}`, '', 'text', `${HEAD}---\n${HEAD}`,
    HEAD.toLowerCase(), HEAD.replace('v1', 'v1beta3'), `${PACKER}kind: Pod\n`,
    HEAD.replace('kind', '\tkind'),
  ].map(complaint);
  assert.deepEqual(all, [
    `expected ${TYPE_LINES}, found "The scheduler of the quay" above them: `
      + 'remove it, or begin it with #',
    'expected one KubeSchedulerConfiguration, found an empty text',
    `expected ${TYPE_LINES}, found text`,
    'expected one KubeSchedulerConfiguration, found 2 documents',
    `Object 'apiVersion' is missing: expected ${TYPE_LINES}, found `
      + '"apiversion"',
    'no kind "KubeSchedulerConfiguration" is registered for version '
      + `"kubescheduler.config.k8s.io/v1beta3": expected ${TYPE_LINES}`,
    'strict decoding error: key "kind" already set in map',
    'yaml: line 2: found a tab character that violates indentation',
  ]);
});

test('accepts what changes nothing here', () => {
  assert.equal(complaint(`${HEAD}
leaderElection: {leaderElect: true, leaseDuration: 15s}
clientConnection: {kubeconfig: /etc/kubernetes/scheduler.conf, qps: 2.5}
parallelism: 4
enableProfiling: false
profiles: null
`), 'none');
});

/** Invalid profiles, each with upstream's error message. */
const WRONG_PROFILES: readonly (readonly [string, string])[] = [
  ['{plugin: {}}', 'strict decoding error: unknown field "profiles[0].plugin"'],
  ['{schedulername: a}', 'strict decoding error: unknown field '
    + '"profiles[0].schedulername" (it is written schedulerName)'],
  ['{schedulerName: 7}', 'expected profiles[0].schedulerName as text, found 7'],
  ['{schedulerName: a}, {schedulerName: a}',
    'profiles[1].schedulerName: Duplicate value: "a"'],
  ['{schedulerName: a}, {}', 'profiles[1].schedulerName: Required value'],
  ['{percentageOfNodesToScore: 101}', 'profiles[0].percentageOfNodesToScore: '
    + 'Invalid value: 101: not in valid range [0-100]'],
  ['{plugins: {multiPoint: {enabled: [{name: Gang}]}}}', 'creating profile for '
    + 'scheduler name default-scheduler: PreFilterPlugin "Gang" does not '
    + 'exist'],
  ['{plugins: {score: {enabled: [{name: NodeName}]}}}', 'creating profile for '
    + 'scheduler name default-scheduler: plugin "NodeName" does not extend '
    + 'ScorePlugin plugin'],
  ['{plugins: {filter: {enabled: [{name: NodeName}, {name: NodeName}]}}}',
    'creating profile for scheduler name default-scheduler: plugin "NodeName" '
    + 'already registered as "FilterPlugin"'],
  ['{plugins: {queueSort: {disabled: [{name: "*"}]}}}', 'creating profile for '
    + 'scheduler name default-scheduler: only one queue sort plugin required '
    + 'for profile with scheduler name "default-scheduler", but got 0'],
  ['{plugins: {bind: {disabled: [{name: DefaultBinder}]}}}', 'creating profile '
    + 'for scheduler name default-scheduler: at least one bind plugin is '
    + 'needed for profile with scheduler name "default-scheduler"'],
  ['{schedulerName: a}, {schedulerName: b, plugins: {queueSort: {enabled: '
    + '[{name: PrioritySort}]}}}', 'profiles[1].plugins.queueSort: Invalid '
    + 'value: {"enabled":[{"name":"PrioritySort"}]}: has to match for all '
    + 'profiles'],
  ['{plugins: {score: {enabled: [{name: ImageLocality, weight: 3000000000}]}}}',
    'expected profiles[0].plugins.score.enabled[0].weight as a whole number of '
    + '32 bits, found 3000000000'],
];

test('refuses wrong profiles with upstream\'s words', () => {
  const found = WRONG_PROFILES.map(([profiles]) =>
    complaint(`${HEAD}profiles: [${profiles}]`));
  assert.deepEqual(found, WRONG_PROFILES.map(([, expected]) => expected));
});

/** Invalid plugin arguments: the plugin's name, its args, and upstream's error
 *  message after the common path prefix. */
const WRONG_ARGS: readonly (readonly [string, string, string])[] = [
  ['NodeResourcesFit', '{scoringStrategy: {type: Most}}',
    '.scoringStrategy.type: Unsupported value: "Most": supported values: '
    + '"LeastAllocated", "MostAllocated", "RequestedToCapacityRatio"'],
  ['NodeResourcesFit', '{scoringStrategy: {type: LeastAllocated, '
    + 'resources: [{name: cpu, weight: 101}]}}', '.scoringStrategy.resources[0]'
    + '.weight: Invalid value: 101: resource weight of cpu not in valid range '
    + '(0, 100]'],
  ['NodeResourcesFit', '{scoringStrategy: {type: RequestedToCapacityRatio}}',
    '.scoringStrategy.requestedToCapacityRatio: Required value: must be '
    + 'specified when type is RequestedToCapacityRatio'],
  ['NodeResourcesBalancedAllocation', '{resources: [{name: cpu, weight: 2}]}',
    '.resources[0].weight: Invalid value: 2: must be 1'],
  ['PodTopologySpread', '{defaultConstraints: [{maxSkew: 1, topologyKey: zone, '
    + 'whenUnsatisfiable: ScheduleAnyway}]}', '.defaultingType: Invalid value: '
    + '"System": when .defaultConstraints are not empty'],
  ['InterPodAffinity', '{hardPodAffinityWeight: 101}',
    '.hardPodAffinityWeight: Invalid value: 101: not in valid range [0, 100]'],
  ['DefaultPreemption', '{minCandidateNodesAbsolute: -1}',
    '.minCandidateNodesAbsolute: Invalid value: -1: not in valid range '
    + '[0, inf)'],
  ['VolumeBinding', '{bindTimeoutSeconds: -1}', '.bindTimeoutSeconds: Invalid '
    + 'value: -1: invalid BindTimeoutSeconds, should not be a negative value'],
  ['NodeAffinity', '{addedAffinity: {requiredDuringSchedulingIgnoredDuring'
    + 'Execution: {nodeSelectorTerms: [{matchExpressions: [{key: a, operator: '
    + 'Is}]}]}}}', '.addedAffinity: Invalid value: {"key":"a","operator":'
    + '"Is"}: not a valid selector requirement'],
];

test('refuses wrong arguments of plugins with upstream\'s words', () => {
  for (const [name, args, expected] of WRONG_ARGS) {
    const text = `{pluginConfig: [{name: ${name}, args: ${args}}]}`;
    assert.equal(complaint(`${HEAD}profiles: [${text}]`),
      `profiles[0].pluginConfig[0].args${expected}`);
  }
  assert.equal(complaint(`${HEAD}profiles: [{pluginConfig: [
    {name: NodeResourcesFit, args: {scoringStrategy: {Type: x}}}]}]`),
  'decoding .profiles[0].pluginConfig[0]: decoding args for plugin '
    + 'NodeResourcesFit: strict decoding error: unknown field '
    + '"scoringStrategy.Type" (it is written type)');
});

test('names all that is wrong at once', () => {
  assert.equal(complaint(`${HEAD}parallelism: 0
podMaxBackoffSeconds: 0
extenders: [{urlPrefix: 'http://localhost'}]
`), '[parallelism: Invalid value: 0: should be an integer value greater than '
    + 'zero, podMaxBackoffSeconds: Invalid value: 0: must be greater than or '
    + 'equal to PodInitialBackoffSeconds, extenders: Forbidden: this scheduler '
    + 'calls no other program; write a plugin instead]');
});
