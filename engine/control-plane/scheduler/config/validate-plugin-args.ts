// Validates the arguments of the built-in scheduler plugins.
// Upstream: pkg/scheduler/apis/config/validation/validation_pluginargs.go. The
// messages match upstream's.

import { qualifiedName } from '../../../machinery/api/names.ts';
import { requirementOf } from '../../../machinery/api/selectors.ts';
import type { ErrorList } from './error-list.ts';
import type {
  Args, BalancedArgs, FitArgs, NodeAffinityArgs, PodAffinityArgs,
  PreemptionArgs, ResourceSpec, ShapePoint, SpreadArgs,
} from './configuration.ts';

type Check = (args: Args, path: string, complaints: ErrorList) => void;

/** Validates a built-in plugin's arguments. Custom plugins validate their
 *  own. */
export function checkArgs(name: string, ...given: Parameters<Check>): void {
  if (Object.hasOwn(CHECKS, name)) CHECKS[name]!(...given);
}

const CHECKS: Readonly<Record<string, Check>> = {
  DefaultPreemption(args, path, complaints) {
    const {
      minCandidateNodesPercentage: percent = 10,
      minCandidateNodesAbsolute: least = 100,
    } = args as PreemptionArgs;
    const percentPath = `${path}.minCandidateNodesPercentage`;
    const leastPath = `${path}.minCandidateNodesAbsolute`;
    complaints.outside(percentPath, percent, 0, 100);
    complaints.outside(leastPath, least, 0);
    if (percent !== 0 || least !== 0) return;
    complaints.invalid(percentPath, 0,
      'cannot be zero at the same time as minCandidateNodesAbsolute');
    complaints.invalid(leastPath, 0,
      'cannot be zero at the same time as minCandidateNodesPercentage');
  },
  InterPodAffinity(args, path, complaints) {
    const { hardPodAffinityWeight = 1 } = args as PodAffinityArgs;
    complaints.outside(`${path}.hardPodAffinityWeight`, hardPodAffinityWeight,
      0, 100);
  },
  NodeAffinity: checkAddedAffinity,
  NodeResourcesBalancedAllocation(args, path, complaints) {
    const { resources = [] } = args as BalancedArgs;
    const names = new Set<string>();
    for (const [i, { name, weight }] of resources.entries()) {
      const at = `${path}.resources[${i}]`;
      if (names.has(name)) complaints.duplicate(`${at}.name`, name);
      names.add(name);
      if ((weight || 1) !== 1) {
        complaints.invalid(`${at}.weight`, weight, 'must be 1');
      }
    }
  },
  NodeResourcesFit: checkFit,
  PodTopologySpread: checkSpread,
  VolumeBinding({ bindTimeoutSeconds = 0, shape }, path, complaints) {
    if (bindTimeoutSeconds as number < 0) {
      complaints.invalid(`${path}.bindTimeoutSeconds`, bindTimeoutSeconds,
        'invalid BindTimeoutSeconds, should not be a negative value');
    }
    if (shape !== undefined) {
      complaints.invalid(`${path}.shape`, shape, 'unexpected field `shape`, '
        + 'remove it or turn on the feature gate StorageCapacityScoring');
    }
  },
};

function checkLabelName(
  value: string,
  path: string,
  complaints: ErrorList,
): void {
  for (const text of qualifiedName(value)) {
    complaints.invalid(path, value, text);
  }
}

function checkAddedAffinity(
  args: Args,
  path: string,
  complaints: ErrorList,
): void {
  const {
    requiredDuringSchedulingIgnoredDuringExecution: required,
    preferredDuringSchedulingIgnoredDuringExecution: preferred = [],
  } = (args as NodeAffinityArgs).addedAffinity ?? {};
  const terms = [
    ...required?.nodeSelectorTerms ?? [],
    ...preferred.map(({ preference }) => preference),
  ];
  for (const { matchExpressions = [], matchFields = [] } of terms) {
    for (const each of [...matchExpressions, ...matchFields]) {
      if (requirementOf(each) !== undefined) continue;
      complaints.invalid(`${path}.addedAffinity`, each,
        'not a valid selector requirement');
    }
  }
}

const STRATEGIES =
  ['LeastAllocated', 'MostAllocated', 'RequestedToCapacityRatio'];

function checkFit(args: Args, path: string, complaints: ErrorList): void {
  const {
    ignoredResources = [], ignoredResourceGroups = [], scoringStrategy,
  } = args as FitArgs;
  for (const [i, name] of ignoredResources.entries()) {
    checkLabelName(name, `${path}.ignoredResources[${i}]`, complaints);
  }
  for (const [i, group] of ignoredResourceGroups.entries()) {
    const at = `${path}.ignoredResourceGroups[${i}]`;
    if (group.includes('/')) {
      complaints.invalid(at, group, "resource group name can't contain '/'");
    }
    checkLabelName(group, at, complaints);
  }
  if (scoringStrategy === undefined) return;
  const { type = '', resources = [], requestedToCapacityRatio: ratio }
    = scoringStrategy;
  const at = `${path}.scoringStrategy`;
  complaints.notAmong(`${at}.type`, type, STRATEGIES);
  checkWeights(resources, `${at}.resources`, complaints);
  const ratioPath = `${at}.requestedToCapacityRatio`;
  if (type === 'RequestedToCapacityRatio') {
    if (ratio === undefined) {
      complaints.required(ratioPath,
        'must be specified when type is RequestedToCapacityRatio');
    } else checkShape(ratio.shape ?? [], `${ratioPath}.shape`, complaints);
  } else if (ratio !== undefined) {
    complaints.forbidden(ratioPath,
      'must be nil when type is not RequestedToCapacityRatio');
  }
}

/** Validates resource weights. A weight of 0 is treated as unset, which means
 *  1. */
function checkWeights(
  resources: readonly ResourceSpec[],
  path: string,
  complaints: ErrorList,
): void {
  for (const [i, { name, weight = 1 }] of resources.entries()) {
    if (weight >= 0 && weight <= 100) continue;
    complaints.invalid(`${path}[${i}].weight`, weight,
      `resource weight of ${name} not in valid range (0, 100]`);
  }
}

function checkShape(
  shape: readonly ShapePoint[],
  path: string,
  complaints: ErrorList,
): void {
  if (shape.length === 0) {
    complaints.required(path, 'at least one point must be specified');
  }
  const unsorted = shape.findIndex(({ utilization }, i) =>
    i > 0 && shape[i - 1]!.utilization >= utilization);
  if (unsorted > 0) {
    complaints.invalid(`${path}[${unsorted}].utilization`,
      shape[unsorted]!.utilization,
      'values must be sorted in increasing order');
  }
  for (const [i, { utilization = 0, score = 0 }] of shape.entries()) {
    complaints.outside(`${path}[${i}].utilization`, utilization, 0, 100);
    complaints.outside(`${path}[${i}].score`, score, 0, 10);
  }
}

function checkSpread(args: Args, path: string, complaints: ErrorList): void {
  const { defaultConstraints = [], defaultingType = 'System' }
    = args as SpreadArgs;
  const typePath = `${path}.defaultingType`;
  complaints.notAmong(typePath, defaultingType, ['System', 'List']);
  if (defaultingType === 'System' && defaultConstraints.length > 0) {
    complaints.invalid(typePath, defaultingType,
      'when .defaultConstraints are not empty');
  }
  const seen = new Set<string>();
  for (const [i, constraint] of defaultConstraints.entries()) {
    const at = `${path}.defaultConstraints[${i}]`;
    const {
      maxSkew = 0, topologyKey = '', whenUnsatisfiable = '', labelSelector,
    } = constraint;
    if (maxSkew <= 0) {
      complaints.invalid(`${at}.maxSkew`, maxSkew,
        'not in valid range (0, inf)');
    }
    if (topologyKey === '') {
      complaints.required(`${at}.topologyKey`, 'can not be empty');
    } else checkLabelName(topologyKey, `${at}.topologyKey`, complaints);
    if (whenUnsatisfiable === '') {
      complaints.required(`${at}.whenUnsatisfiable`, 'can not be empty');
    } else {
      complaints.notAmong(`${at}.whenUnsatisfiable`, whenUnsatisfiable,
        ['DoNotSchedule', 'ScheduleAnyway']);
    }
    if (labelSelector !== undefined) {
      complaints.forbidden(`${at}.labelSelector`, 'constraint must not define '
        + 'a selector, as they deduced for each pod');
    }
    const both = `{${topologyKey}, ${whenUnsatisfiable}}`;
    if (seen.has(both)) complaints.duplicate(at, both);
    seen.add(both);
  }
}
