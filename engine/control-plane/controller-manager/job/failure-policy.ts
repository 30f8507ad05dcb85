// Matches a failed Pod against its Job's podFailurePolicy.
// Upstream: pkg/controller/job/pod_failure_policy.go.

import type * as batchv1 from '../../../machinery/api/batchv1.ts';
import type * as v1 from '../../../machinery/api/v1.ts';

/** The first podFailurePolicy rule that matches a Pod. */
export interface FailureMatch {
  /** The rule's action: 'Ignore', 'Count', 'FailIndex' or 'FailJob'. */
  readonly action: string;
  /** A message that says which rule matched and why. */
  readonly message: string;
}

export function failureMatch(
  { spec: { podFailurePolicy } }: batchv1.Job,
  pod: v1.Pod,
): FailureMatch | undefined {
  for (const [index, rule] of (podFailurePolicy?.rules ?? []).entries()) {
    const why = reasonFor(rule, pod);
    if (why === undefined) continue;
    const { action } = rule;
    return { action, message: `${why} matching ${action} rule at index ${
      index}` };
  }
  return undefined;
}

/** Returns a message that says why the rule matches the Pod, or undefined if it
 *  does not. */
function reasonFor(
  { onExitCodes, onPodConditions = [] }: batchv1.PodFailurePolicyRule,
  { metadata, status }: v1.Pod,
): string | undefined {
  const pod = `${metadata.namespace}/${metadata.name}`;
  if (onExitCodes !== undefined) {
    const found = [
      ...status.containerStatuses ?? [], ...status.initContainerStatuses ?? [],
    ].find((container) => fitsExitCode(onExitCodes, container));
    return found && `Container ${found.name} for pod ${pod
    } failed with exit code ${found.state?.terminated?.exitCode}`;
  }
  const condition = status.conditions?.find((each) =>
    onPodConditions.some((pattern) =>
      each.type === pattern.type && each.status === pattern.status));
  return condition && `Pod ${pod} has condition ${condition.type}`;
}

function fitsExitCode(
  {
    containerName, operator, values,
  }: batchv1.PodFailurePolicyOnExitCodesRequirement,
  { name, state }: v1.ContainerStatus,
): boolean {
  const code = state?.terminated?.exitCode;
  if (code === undefined || code === 0) return false;
  if (containerName !== undefined && containerName !== name) return false;
  return values.includes(code) === (operator === 'In');
}
