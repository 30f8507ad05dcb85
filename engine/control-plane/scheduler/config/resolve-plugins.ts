// Resolves a profile's plugins at each extension point, with their order and
// weights, by applying its `enabled` and `disabled` lists to the defaults.
// Upstream: mergePluginSet of pkg/scheduler/apis/config/v1/default_plugins.go,
// and expandMultiPointPlugins of pkg/scheduler/framework/runtime/framework.go.
// The rules and messages match upstream's.

import { sameLetters } from './decode.ts';
import { POINTS } from './configuration.ts';
import type {
  Args, Plugin, PluginSet, PluginSets, ExtensionPoint, ProfileConfiguration,
} from './configuration.ts';

export interface Plan {
  readonly schedulerName: string;
  readonly at: Readonly<Record<ExtensionPoint, readonly string[]>>;
  readonly weights: ReadonlyMap<string, number>;
  readonly args: ReadonlyMap<string, Args>;
  readonly percentageOfNodesToScore?: number;
}

/** The extension points that each registered plugin implements, by plugin
 *  name. */
export type PointsByPlugin = ReadonlyMap<string, readonly ExtensionPoint[]>;

/** The default plugins of a profile, with their score weights. */
export const DEFAULT_PLUGINS: readonly Plugin[] = [
  { name: 'SchedulingGates' },
  { name: 'PrioritySort' },
  { name: 'NodeUnschedulable' },
  { name: 'NodeName' },
  { name: 'TaintToleration', weight: 3 },
  { name: 'NodeAffinity', weight: 2 },
  { name: 'NodePorts' },
  { name: 'NodeResourcesFit', weight: 1 },
  { name: 'VolumeRestrictions' },
  { name: 'NodeVolumeLimits' },
  { name: 'VolumeBinding' },
  { name: 'VolumeZone' },
  { name: 'PodTopologySpread', weight: 2 },
  { name: 'InterPodAffinity', weight: 2 },
  { name: 'DynamicResources', weight: 2 },
  { name: 'DefaultPreemption' },
  { name: 'NodeResourcesBalancedAllocation', weight: 1 },
  { name: 'ImageLocality', weight: 1 },
  { name: 'DefaultBinder' },
];
const ALL = '*';

/** Resolves a profile's plugins. Throws a readable Error if the combination is
 *  invalid. */
export function planOf(
  profile: ProfileConfiguration,
  known: PointsByPlugin,
): Plan {
  const {
    schedulerName = 'default-scheduler', plugins = {}, pluginConfig = [],
    percentageOfNodesToScore,
  } = profile;
  const multiPoint = merged(plugins.multiPoint);
  const fail = (text: string): never => {
    throw new Error(`creating profile for scheduler name ${schedulerName}: ${
      text}`);
  };
  const at = Object.fromEntries(POINTS.map((point) =>
    [point, pluginsAt(point, plugins, multiPoint, known, fail)],
  )) as Record<ExtensionPoint, readonly string[]>;
  if (at.queueSort.length !== 1) {
    fail('only one queue sort plugin required for profile with scheduler name '
      + `"${schedulerName}", but got ${at.queueSort.length}`);
  }
  if (at.bind.length === 0) {
    fail('at least one bind plugin is needed for profile with scheduler name '
      + `"${schedulerName}"`);
  }
  const weights = new Map<string, number>();
  for (const each of [...plugins.score?.enabled ?? [], ...multiPoint]) {
    if (!weights.has(each.name)) weights.set(each.name, each.weight || 1);
  }
  return {
    schedulerName, at, weights,
    args: new Map(pluginConfig.map(({ name, args = {} }) => [name, args])),
    ...(percentageOfNodesToScore !== undefined && { percentageOfNodesToScore }),
  };
}

/** Returns the default plugins with the user's overrides applied in place,
 *  followed by the user's other plugins. */
function merged(
  { enabled = [], disabled = [] }: PluginSet = {},
): readonly Plugin[] {
  const off = new Set(disabled.map(({ name }) => name));
  const replaced = new Set<Plugin>();
  const kept = off.has(ALL) ? []
    : DEFAULT_PLUGINS.filter(({ name }) => !off.has(name)).map((each) => {
      const own = enabled.findLast(({ name }) => name === each.name);
      if (own !== undefined) replaced.add(own);
      return own ?? each;
    });
  return [...kept, ...enabled.filter((each) => !replaced.has(each))];
}

/** Returns the plugins at one extension point, in this order:
 *  - those listed both at this point and under `multiPoint`, in the order given
 *    at this point
 *  - the other `multiPoint` plugins
 *  - the plugins listed only at this point */
function pluginsAt(
  point: ExtensionPoint,
  plugins: PluginSets,
  multiPoint: readonly Plugin[],
  known: PointsByPlugin,
  fail: (text: string) => never,
): readonly string[] {
  const type = `${point.charAt(0).toUpperCase()}${point.slice(1)}Plugin`;
  const { enabled = [], disabled = [] } = plugins[point] ?? {};
  const pointsOf = (name: string): readonly ExtensionPoint[] => known.get(name)
    ?? fail(`${type} "${name}" does not exist${meant(name, known)}`);
  const own = new Set<string>();
  const add = (names: Set<string>, name: string): void => {
    if (names.has(name)) fail(`plugin "${name}" already registered as "${
      type}"`);
    names.add(name);
  };
  for (const { name } of enabled) {
    if (!pointsOf(name).includes(point)) {
      fail(`plugin "${name}" does not extend ${type} plugin`);
    }
    add(own, name);
  }
  const off = new Set(disabled.map(({ name }) => name));
  if (off.has(ALL)) return [...own];
  const both = new Set<string>();
  const general = new Set<string>();
  for (const { name } of multiPoint) {
    if (!pointsOf(name).includes(point) || off.has(name)) continue;
    if (own.has(name)) both.add(name);
    else add(general, name);
  }
  return [
    ...[...own].filter((name) => both.has(name)), ...general,
    ...[...own].filter((name) => !both.has(name)),
  ];
}

function meant(name: string, known: PointsByPlugin): string {
  const found = sameLetters(name, known.keys());
  return found === undefined ? '' : ` (it is written ${found})`;
}
