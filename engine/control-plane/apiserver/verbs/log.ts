// The pods/log subresource, which fetches a container's log from the node's
// kubelet.
// Upstream: pkg/registry/core/pod/rest/log.go and strategy.go LogLocation.
// There is no streaming here: a client follows a log by polling.

import type { Process } from '../../../kernel/process.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import type { LogOptions, LogOutcome }
  from '../../../machinery/contract/component.ts';
import { badRequest } from '../refusals.ts';
import { askKubelet, podOf } from './exec.ts';
import type { Registry, Target } from './registry.ts';

/** How long to wait for the kubelet's reply. This is added to the time that the
 *  request may spend waiting for new log lines. */
const TIMEOUT_MS = 20_000;
/** The empty log returned for an unscheduled Pod. */
const NOTHING: LogOutcome = { text: '', next: 0, isOver: true };

export function* readLog(
  registry: Registry,
  target: Target,
  body: unknown,
): Process<LogOutcome> {
  const options = (body ?? {}) as LogOptions;
  const pod = yield* podOf(registry, target);
  const { uid, name } = pod.metadata;
  const container = containerOf(pod, options.container);
  if (!pod.spec.nodeName) return NOTHING;
  const log = { ...options, uid, pod: name, container };
  const timeoutMs = TIMEOUT_MS + (options.waitMs ?? 0);
  return yield* askKubelet<LogOutcome>(registry, pod, { log }, timeoutMs);
}

function containerOf(
  { metadata: { name }, spec }: v1.Pod,
  asked: string | undefined,
): string {
  const containers = spec.containers.map((each) => each.name);
  const inits = (spec.initContainers ?? []).map((each) => each.name);
  if (asked) {
    const debuggers = spec.ephemeralContainers ?? [];
    if ([...containers, ...inits].includes(asked)
      || debuggers.some((each) => each.name === asked)) return asked;
    throw badRequest(`container ${asked} is not valid for pod ${name}`);
  }
  if (containers.length === 1) return containers[0]!;
  const first = inits.length === 0 ? ''
    : ` or one of the init containers: [${inits.join(' ')}]`;
  throw badRequest(`a container name must be specified for pod ${name}, `
    + `choose one of: [${containers.join(' ')}]${first}`);
}
