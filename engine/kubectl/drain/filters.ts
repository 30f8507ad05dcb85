// Decides which Pods `kubectl drain` evicts and which ones block the drain.
// Upstream: kubectl/pkg/drain/filters.go. The messages match kubectl's.

import { keyOf } from '../../machinery/api/key.ts';
import { controllerOf } from '../../machinery/api/owners.ts';
import { isFinished } from '../../machinery/api/pods.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import { isOn } from '../arguments.ts';
import type { Arguments } from '../arguments.ts';

export interface DrainPlan {
  readonly leaving: readonly v1.Pod[];
  readonly problems: readonly string[];
  readonly warnings: readonly string[];
}

export function choiceAmong(
  pods: readonly v1.Pod[], args: Arguments,
): DrainPlan {
  const isDaemon = (pod: v1.Pod): boolean =>
    controllerOf(pod)?.kind === 'DaemonSet' && !isFinished(pod);
  // Skip DaemonSet Pods and mirror Pods: they would just be recreated.
  const rest = pods.filter((pod) => !isDaemon(pod)
    && pod.metadata.annotations?.['kubernetes.io/config.mirror'] === undefined);
  const live = rest.filter((pod) => !isFinished(pod));
  const problems: string[] = [];
  const warnings: string[] = [];
  const judge = (
    among: readonly v1.Pod[],
    what: string,
    flag: string,
    use: string,
    doing: string,
  ): void => {
    if (among.length === 0) return;
    const names = among.map(keyOf).join(', ');
    if (isOn(args, flag)) warnings.push(`${doing} ${what}: ${names}`);
    else problems.push(`cannot delete ${what} (use --${flag} to ${use}): ${
      names}`);
  };
  const stores = live.filter(({ spec: { volumes = [] } }) =>
    volumes.some((volume) => volume.emptyDir !== undefined));
  judge(stores, 'Pods with local storage', 'delete-emptydir-data', 'override',
    'deleting');
  judge(pods.filter(isDaemon), 'DaemonSet-managed Pods', 'ignore-daemonsets',
    'ignore', 'ignoring');
  judge(live.filter((pod) => controllerOf(pod) === undefined),
    'Pods that declare no controller', 'force', 'override', 'deleting');
  return { leaving: rest, problems, warnings };
}
