// Validates the values in a KubeSchedulerConfiguration, after decoding has
// checked their types.
// Upstream: pkg/scheduler/apis/config/validation/validation.go. The messages
// match upstream's.

import { checkArgs } from './validate-plugin-args.ts';
import { ErrorList } from './error-list.ts';
import type {
  PluginSet, ProfileConfiguration, SchedulerConfiguration,
} from './configuration.ts';

/** Throws one Error that lists every problem in the configuration. */
export function checkConfiguration(
  configuration: SchedulerConfiguration,
): void {
  const complaints = new ErrorList();
  const {
    extenders = [], parallelism = 1, percentageOfNodesToScore: percent,
    podInitialBackoffSeconds: first = 1, podMaxBackoffSeconds: most = 10,
  } = configuration;
  if (parallelism <= 0) {
    complaints.invalid('parallelism', parallelism,
      'should be an integer value greater than zero');
  }
  checkProfiles(configuration.profiles ?? [], complaints);
  checkPercent('percentageOfNodesToScore', percent, complaints);
  if (first <= 0) {
    complaints.invalid('podInitialBackoffSeconds', first,
      'must be greater than 0');
  }
  if (most < first) {
    complaints.invalid('podMaxBackoffSeconds', most,
      'must be greater than or equal to PodInitialBackoffSeconds');
  }
  if (extenders.length > 0) {
    complaints.forbidden('extenders', 'this scheduler calls no other program; '
      + 'write a plugin instead');
  }
  complaints.raise();
}

function checkProfiles(
  profiles: readonly ProfileConfiguration[],
  complaints: ErrorList,
): void {
  const names = new Set<string>();
  for (const [i, profile] of profiles.entries()) {
    const path = `profiles[${i}]`;
    // If there is only one profile, its name defaults to default-scheduler.
    const { schedulerName = profiles.length === 1 ? 'default-scheduler' : '' }
      = profile;
    if (schedulerName === '') complaints.required(`${path}.schedulerName`);
    else if (names.has(schedulerName)) {
      complaints.duplicate(`${path}.schedulerName`, schedulerName);
    }
    names.add(schedulerName);
    checkPercent(`${path}.percentageOfNodesToScore`,
      profile.percentageOfNodesToScore, complaints);
    checkPluginConfig(profile, path, complaints);
  }
  checkQueueSort(profiles, complaints);
}

function checkPercent(
  path: string,
  percent: number | undefined,
  complaints: ErrorList,
): void {
  if (percent === undefined || (percent >= 0 && percent <= 100)) return;
  complaints.invalid(path, percent, 'not in valid range [0-100]');
}

function checkPluginConfig(
  { pluginConfig = [] }: ProfileConfiguration,
  path: string,
  complaints: ErrorList,
): void {
  const names = new Set<string>();
  for (const [i, { name, args = {} }] of pluginConfig.entries()) {
    const at = `${path}.pluginConfig[${i}]`;
    if (names.has(name)) complaints.duplicate(at, name);
    names.add(name);
    checkArgs(name, args, `${at}.args`, complaints);
  }
}

/** All profiles share one queue, so they must use the same QueueSort plugin. */
function checkQueueSort(
  profiles: readonly ProfileConfiguration[],
  complaints: ErrorList,
): void {
  const [first, ...others] = profiles.map(({ plugins }) => plugins?.queueSort);
  const count = first?.enabled?.length ?? 0;
  if (count > 1) {
    complaints.invalid('profiles[0].plugins.queueSort.Enabled', count,
      'only one queue sort plugin can be enabled');
  }
  for (const [i, other] of others.entries()) {
    if (textOf(first) === textOf(other)) continue;
    complaints.invalid(`profiles[${i + 1}].plugins.queueSort`, other ?? {},
      'has to match for all profiles');
  }
}

function textOf({ enabled = [], disabled = [] }: PluginSet = {}): string {
  return JSON.stringify([enabled, disabled].map((plugins) =>
    plugins.map(({ name }) => name)));
}
