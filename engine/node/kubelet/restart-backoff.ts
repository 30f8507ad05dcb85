// Decides whether and when to restart a container, based only on its exit
// history.
// Upstream: pkg/kubelet/kuberuntime (doBackOff) and ShouldContainerBeRestarted
// of pkg/kubelet/container/helpers.go. Here, the backoff is computed from the
// list of exits, whereas upstream stores the current backoff.

import type { Millis } from '../../machinery/api/meta.ts';
import { isSidecar } from '../../machinery/api/pods.ts';
import { parseTime } from '../../machinery/api/time.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import type { Clock } from '../../machinery/contract/component.ts';
import { afterStart, nextStart } from './backoff.ts';
import type { Step } from './backoff.ts';
import type { ContainerId, ContainerStatus } from './cri.ts';
import { named } from './runtime-pod.ts';

/** One completed run of a container. Times are on the kubelet's clock. */
export interface Exit {
  readonly code: number;
  readonly startedAt: Millis;
  readonly finishedAt: Millis;
}

export type Restart =
  | { readonly do: 'start' }
  | { readonly do: 'wait'; readonly until: Millis }
  | { readonly do: 'leave' };

/** Returns a container's effective restart policy. A sidecar always restarts,
 *  and an init container restarts only until it succeeds. */
export function policyOf(
  { spec }: v1.Pod,
  container: v1.Container,
): v1.RestartPolicy {
  const isInit = named(spec.initContainers, container.name) !== undefined;
  if (isInit && isSidecar(container)) return 'Always';
  const policy = spec.restartPolicy ?? 'Always';
  return isInit && policy === 'Always' ? 'OnFailure' : policy;
}

/** Decides whether to restart a container. `exits` lists all of its runs,
 *  oldest first. */
export type AfterExit = (
  policy: v1.RestartPolicy,
  exits: readonly Exit[],
  now: Millis,
) => Restart;

export function afterExit(
  policy: v1.RestartPolicy,
  exits: readonly Exit[],
  now: Millis,
): Restart {
  const last = exits.at(-1);
  if (last === undefined) return { do: 'start' };
  const isOver = policy === 'Never'
    || (policy === 'OnFailure' && last.code === 0);
  if (isOver) return { do: 'leave' };
  let step: Step | undefined;
  exits.slice(1).forEach(({ startedAt }, i) => {
    step = afterStart(step, exits[i]!.finishedAt, startedAt);
  });
  const until = nextStart(step, last.finishedAt);
  return until <= now ? { do: 'start' } : { do: 'wait', until };
}

/** The exit history of every container that this kubelet has seen, including
 *  containers that the runtime has since removed. */
export class Exits {
  readonly #byName = new Map<string, Map<ContainerId, Exit>>();

  /** Records any new exits of a container, and returns all of its runs, oldest
   *  first. */
  seen(
    uid: string,
    name: string,
    containers: readonly ContainerStatus[],
    clock: Clock,
  ): readonly Exit[] {
    const id = `${uid}/${name}`;
    const exits = this.#byName.get(id) ?? new Map<ContainerId, Exit>();
    this.#byName.set(id, exits);
    const ended = containers.filter((each) =>
      each.name === name && each.state === 'CONTAINER_EXITED');
    for (const each of ended.toReversed()) {
      if (!exits.has(each.id)) exits.set(each.id, exitOf(each, clock));
    }
    return [...exits.values()];
  }
}

function exitOf(
  { exitCode = 1, createdAt, startedAt, finishedAt }: ContainerStatus,
  clock: Clock,
): Exit {
  const date = parseTime(clock.microDate());
  const at = (time: string): Millis => clock.now() - (date - parseTime(time));
  return {
    code: exitCode,
    startedAt: at(startedAt ?? createdAt),
    finishedAt: at(finishedAt ?? createdAt),
  };
}
