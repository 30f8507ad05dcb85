// Builds a scheduler's profiles from its configuration.
// Upstream: pkg/scheduler/profile/profile.go, and NewFramework of
// pkg/scheduler/framework/runtime/framework.go. The messages match upstream's.

import type { Profile } from '../framework.ts';
import type { ProfilesOf, SchedulerOptions } from '../scheduler.ts';
import { planOf } from './resolve-plugins.ts';
import type { PointsByPlugin, Plan } from './resolve-plugins.ts';
import type { PluginInputs, PluginHooks, PluginEntry }
  from './plugin-registry.ts';
import type {
  ExtensionPoint, SchedulerConfiguration,
} from './configuration.ts';

export type Registry = ReadonlyMap<string, PluginEntry>;

/** Converts a configuration to scheduler options. Throws a readable Error if
 *  its plugins are incompatible. */
export function optionsOf(
  {
    profiles = [], percentageOfNodesToScore, podInitialBackoffSeconds,
    podMaxBackoffSeconds,
  }: SchedulerConfiguration,
  registry: Registry,
): Pick<SchedulerOptions, 'profiles' | 'backoff'> {
  const known: PointsByPlugin = new Map([...registry]
    .map(([name, { points }]) => [name, points]));
  const plans = (profiles.length === 0 ? [{}] : profiles)
    .map((profile) => planOf(
      { percentageOfNodesToScore: percentageOfNodesToScore ?? 0, ...profile },
      known,
    ));
  checkQueueSort(plans);
  return {
    profiles: profilesBy(plans, registry),
    backoff: {
      backoffFirstMs: (podInitialBackoffSeconds ?? 1) * 1_000,
      backoffMaxMs: (podMaxBackoffSeconds ?? 10) * 1_000,
    },
  };
}

function checkQueueSort([first, ...others]: readonly Plan[]): void {
  const [expected] = first!.at.queueSort;
  for (const { schedulerName, at: { queueSort: [found] } } of others) {
    if (found === expected) continue;
    throw new Error(`different queue sort plugins for profile "${
      schedulerName}": "${found}", first: "${expected}"`);
  }
}

function profilesBy(
  plans: readonly Plan[],
  registry: Registry,
): ProfilesOf {
  return (knowledge, host) => plans.map((plan) =>
    profileOf(plan, registry, { knowledge, host }));
}

function profileOf(
  { schedulerName, at, weights, args, percentageOfNodesToScore = 0 }: Plan,
  registry: Registry,
  given: Pick<PluginInputs, 'knowledge' | 'host'>,
): Profile {
  const made = new Map<string, PluginHooks>();
  const partsOf = (name: string): PluginHooks => {
    let parts = made.get(name);
    if (parts === undefined) {
      parts = registry.get(name)!.make({
        ...given, args: args.get(name),
        isOn: (point) => at[point].includes(name),
      });
      made.set(name, parts);
    }
    return parts;
  };
  const all = <K extends ExtensionPoint & keyof PluginHooks>(
    point: K,
    names = at[point],
  ): readonly NonNullable<PluginHooks[K]>[] => names.flatMap((name) => {
    const part = partsOf(name)[point];
    return part === undefined ? [] : [part];
  });
  return {
    schedulerName,
    percentageOfNodesToScore,
    preEnqueue: all('preEnqueue'),
    queueSort: all('queueSort')[0]!,
    filters: [...all('preFilter'), ...all('filter')],
    scores: all('score').map((plugin) =>
      ({ plugin, weight: weights.get(plugin.name) ?? 1 })),
    postFilters: all('postFilter'),
    preBinds: all('reserve', [...new Set([...at.reserve, ...at.preBind])]),
    permits: all('permit'),
    binds: all('bind'),
    postBinds: all('postBind'),
  };
}
