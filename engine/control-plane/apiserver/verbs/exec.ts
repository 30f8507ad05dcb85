// pods/exec: a command in a container, handed on to the node's kubelet.
// Upstream: pkg/registry/core/pod/rest/subresources.go and strategy.go
// ExecLocation. Different: one request and one reply instead of streams, so
// that a command has all its input at once, and answers once it has ended.

import type { Process } from '../../../kernel/process.ts';
import { ApiError, isApiError } from '../../../machinery/api/errors.ts';
import type { Millis } from '../../../machinery/api/meta.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import type { ExecOptions, ExecOutcome }
  from '../../../machinery/contract/component.ts';
import { ENDLESS_MS } from '../../../machinery/base/timeouts.ts';
import { readLatest } from './registry.ts';
import type { Registry, Target } from './registry.ts';
import { badRequest, notFound } from '../refusals.ts';

export function* exec(
  registry: Registry,
  target: Target,
  body: unknown,
): Process<ExecOutcome> {
  const { command, container: asked, stdin } = body as ExecOptions;
  const pod = yield* podOf(registry, target);
  const container = containerOf(pod, asked);
  if (!pod.spec.nodeName) {
    throw badRequest(`pod ${pod.metadata.name} does not have a host assigned`);
  }
  const { uid } = pod.metadata;
  const exec = {
    uid, container, command, ...(stdin !== undefined && { stdin }),
  };
  return yield* askKubelet<ExecOutcome>(registry, pod, { exec }, ENDLESS_MS);
}

export function* podOf(
  registry: Registry,
  { kind, namespace, name }: Target,
): Process<v1.Pod> {
  const found = yield* readLatest(registry, kind, namespace, name);
  if (found !== undefined) return found as v1.Pod;
  throw notFound(kind.resource, name);
}

/** Sends a request to the kubelet of the Pod's node. */
export function* askKubelet<T>(
  { network }: Registry,
  { spec: { nodeName } }: v1.Pod,
  request: object,
  timeoutMs: Millis,
): Process<T> {
  try {
    return (yield* network.call(
      `kubelet/${nodeName}`, request, { timeoutMs },
    )) as T;
  } catch (error) {
    const isGone = isApiError(error)
      && ['ServiceUnavailable', 'Timeout'].includes(error.reason);
    if (!isGone) throw error;
    const message = `error dialing backend: ${error.message}`;
    throw new ApiError('', message, { code: 500 });
  }
}

function containerOf(
  { spec, metadata }: v1.Pod,
  asked: string | undefined,
): string {
  const { containers, initContainers = [], ephemeralContainers = [] } = spec;
  const all = [...containers, ...initContainers, ...ephemeralContainers];
  const found = asked ? all.find((each) => each.name === asked) : all[0];
  if (found !== undefined) return found.name;
  throw badRequest(`container ${asked} is not valid for pod ${metadata.name}`);
}
