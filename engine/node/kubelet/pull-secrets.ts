// Checks that a Pod's imagePullSecrets exist. Their contents are ignored,
// because the simulated registry does not authenticate clients.
// Upstream: getPullSecretsForPod of pkg/kubelet/kubelet_pods.go. The Event
// matches upstream's.

import type { Process } from '../../kernel/process.ts';
import { isApiError } from '../../machinery/api/errors.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import { MissingObject } from './object-cache.ts';
import type { PodServices } from './pod-services.ts';

export function* findPullSecrets(
  { ctx, volumes }: Pick<PodServices, 'ctx' | 'volumes'>,
  pod: v1.Pod,
): Process {
  const missing: string[] = [];
  for (const { name = '' } of pod.spec.imagePullSecrets ?? []) {
    if (name === '') continue;
    try {
      yield* volumes.secrets.get(pod, name);
    } catch (error) {
      if (!(error instanceof MissingObject) && !isApiError(error)) throw error;
      missing.push(name);
    }
  }
  if (missing.length === 0) return;
  ctx.client.events.event(pod, 'Warning', 'FailedToRetrieveImagePullSecret',
    `Unable to retrieve some image pull secrets (${missing.join(', ')}); `
    + 'attempting to pull the image may not succeed.');
}
