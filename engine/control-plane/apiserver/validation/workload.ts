// Validation shared by the workload kinds, which create Pods from a template.
// Upstream: pkg/apis/apps/validation.

import type * as appsv1 from '../../../machinery/api/appsv1.ts';
import { matchesLabels } from '../../../machinery/api/selectors.ts';
import { immutable, notNegative } from './checks.ts';
import { checkSelector } from './meta.ts';
import type { Place } from './place.ts';
import { checkTemplate } from './pod.ts';

type Workload = appsv1.DaemonSet | appsv1.Deployment | appsv1.ReplicaSet;
type WorkloadSpec = Workload['spec'] | appsv1.StatefulSetSpec;

const OPERATORS = ['In', 'NotIn', 'Exists', 'DoesNotExist'];

export function checkSelectorKept(
  { spec }: Workload,
  old: Workload,
  at: Place,
): void {
  immutable(spec.selector, old.spec.selector, at.at('spec').at('selector'));
}

/** Validates a workload's selector and Pod template. A request may omit the
 *  selector even though the TypeScript type requires it. */
export function checkSelectorAndTemplate(
  spec: WorkloadSpec,
  at: Place,
  what = 'deployment',
): void {
  const place = at.at('selector');
  const selector = spec.selector as typeof spec.selector | undefined;
  const { matchLabels = {}, matchExpressions = [] } = selector ?? {};
  checkSelector(selector, place);
  if (selector === undefined) place.required();
  else if (Object.keys(matchLabels).length + matchExpressions.length === 0) {
    place.invalid(selector, `empty selector is invalid for ${what}`);
  }
  if (matchExpressions.every(({ operator }) => OPERATORS.includes(operator))) {
    checkReplicaTemplate(spec, at.at('template'));
  } else place.invalid(selector, 'invalid label selector');
}

export function checkReplicaTemplate(
  { selector, template }: Pick<WorkloadSpec, 'selector' | 'template'>,
  at: Place,
  kind = 'ReplicaSet',
): void {
  const { labels } = template.metadata;
  if (selector === undefined || !matchesLabels(selector, labels)) {
    at.at('metadata').at('labels')
      .invalid(labels, '`selector` does not match template `labels`');
  }
  checkTemplate(template, at);
  const { restartPolicy = '', activeDeadlineSeconds } = template.spec;
  const place = at.at('spec');
  place.at('restartPolicy').oneOf(restartPolicy, ['Always']);
  if (activeDeadlineSeconds === undefined) return;
  place.at('activeDeadlineSeconds')
    .forbidden(`activeDeadlineSeconds in ${kind} is not Supported`);
}

type Counts = Readonly<Record<string, number | undefined>>;

/** Checks a workload's status counts. The fields named in `all` must not be
 *  negative. The ready count, the available count and the field named by
 *  `limited` must not exceed `replicas`. */
export function checkCounts(
  status: appsv1.DeploymentStatus | appsv1.ReplicaSetStatus,
  at: Place,
  all: readonly string[],
  limited: string,
): void {
  const counts = status as unknown as Counts;
  for (const name of all) notNegative(counts[name], at.at(name));
  const compare = (name: string, limit: string, prefix = ''): void => {
    const { [name]: count = 0, [limit]: most = 0 } = counts;
    if (count <= most) return;
    at.at(name).invalid(count, `cannot be greater than ${prefix}${limit}`);
  };
  for (const name of [limited, 'readyReplicas', 'availableReplicas']) {
    compare(name, 'replicas', 'status.');
  }
  compare('availableReplicas', 'readyReplicas');
}
