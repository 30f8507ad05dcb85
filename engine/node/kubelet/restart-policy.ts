// Decides whether an exited container restarts, based on its
// restartPolicyRules, then its own restartPolicy, then the Pod's.
// Upstream: pkg/api/v1/pod/util.go (ContainerShouldRestart).

import { isSidecar } from '../../machinery/api/pods.ts';
import type * as v1 from '../../machinery/api/v1.ts';

export function restartsAfter(
  { spec }: v1.Pod,
  container: v1.Container,
  exitCode: number,
): boolean {
  if (matchingRule(container, exitCode) !== undefined) return true;
  const policy = container.restartPolicy ?? spec.restartPolicy ?? 'Always';
  return policy === 'Always' || (policy === 'OnFailure' && exitCode !== 0);
}

/** Returns the first restart rule that matches the exit code. Every rule causes
 *  a restart, either of this container or of all the Pod's containers. */
export function matchingRule(
  { restartPolicy, restartPolicyRules }: v1.Container,
  exitCode: number,
): v1.ContainerRestartRule | undefined {
  if (restartPolicy === undefined) return undefined;
  return restartPolicyRules?.find(({ exitCodes }) => {
    const isListed = exitCodes?.values?.includes(exitCode) ?? false;
    return isListed === (exitCodes?.operator === 'In');
  });
}

/** Returns whether a container that the kubelet killed is restarted. Restart
 *  rules are ignored, because they apply only to containers that exit on their
 *  own. */
export function restartsWhenKilled(
  { spec }: v1.Pod,
  container: v1.Container,
): boolean {
  return isSidecar(container)
    || (container.restartPolicy ?? spec.restartPolicy) !== 'Never';
}
