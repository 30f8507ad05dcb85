// Ending a Pod's containers: hook, signal, wait, kill; sidecars last.
// Upstream: pkg/kubelet/kuberuntime (killContainer,
// killContainersWithSyncResult, kuberuntime_termination_order.go). Same: a
// kubelet that was restarted gives the whole grace once more, and all hooks
// run at once, while the signal waits for its container's turn.

import type { Process } from '../../kernel/process.ts';
import { all } from '../../kernel/call.ts';
import { keyOf } from '../../machinery/api/key.ts';
import type { Millis } from '../../machinery/api/meta.ts';
import { isSidecar } from '../../machinery/api/pods.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import { Signal } from '../../machinery/base/signal.ts';
import type { KubeletContext } from './context.ts';
import type { ContainerStatus } from './cri.ts';
import { containerEvent } from './events.ts';
import { runHook } from './hooks.ts';
import { isRunning } from './runtime-pod.ts';
import type { RuntimePod } from './runtime-pod.ts';

/** Every container gets at least this, even after a long hook. */
export const MINIMUM_GRACE_MS: Millis = 2_000;
/** What an override may not go below. */
const OVERRIDE_MIN_SECONDS = 1;
const DEFAULT_GRACE_SECONDS = 30;

/** How long a Pod's containers have to end by themselves. */
export function graceSecondsOf({ metadata, spec }: v1.Pod): number {
  const asked = metadata.deletionGracePeriodSeconds
    ?? spec.terminationGracePeriodSeconds ?? DEFAULT_GRACE_SECONDS;
  return Math.max(asked, OVERRIDE_MIN_SECONDS);
}

/** Waits, at most so long, until a container may be told to end. */
type Turn = (withinMs: Millis) => Process;

/** Ends one container. Its grace period goes on while its hook runs and while
 *  it waits for its turn. */
export function* killContainer(
  ctx: KubeletContext,
  pod: v1.Pod,
  container: v1.Container,
  now: ContainerStatus,
  graceMs: Millis,
  message: string,
  turn?: Turn,
): Process {
  const { name } = container;
  containerEvent(ctx, pod, name, 'Normal', 'Killing', message);
  const deadline = ctx.clock.now() + graceMs;
  const hook = container.lifecycle?.preStop;
  if (hook !== undefined && graceMs > 0) {
    const problem = yield* runHook(
      ctx, pod, container, now.id, hook, '', graceMs,
    );
    if (problem !== undefined) {
      containerEvent(ctx, pod, name, 'Warning', 'FailedPreStopHook',
        'PreStopHook failed');
    }
  }
  if (turn !== undefined) yield* turn(deadline - ctx.clock.now());
  const left = Math.max(deadline - ctx.clock.now(),
    Math.min(graceMs, MINIMUM_GRACE_MS));
  yield* ctx.cri.stopContainer(now.id, left, { pod: keyOf(pod),
    container: name });
}

interface Victim {
  readonly container: v1.Container;
  readonly now: ContainerStatus;
}

/** Ends all of a Pod's containers: the apps together, then the sidecars in
 *  reverse order, all within one grace; then its sandboxes. */
export class PodKiller {
  readonly #ctx: KubeletContext;
  readonly #pod: v1.Pod;
  #graceMs: Millis;
  #deadline: Millis;
  /** Names of those that have not ended yet. */
  readonly #alive = new Set<string>();
  /** One has ended, or the time of one that waits is over. */
  readonly #news = new Signal();

  constructor(ctx: KubeletContext, pod: v1.Pod, graceMs: Millis) {
    this.#ctx = ctx;
    this.#pod = pod;
    this.#graceMs = graceMs;
    this.#deadline = ctx.clock.now() + graceMs;
  }

  /** A second delete may leave less time; never more. */
  shorten(graceMs: Millis, runtime: RuntimePod): void {
    const deadline = this.#ctx.clock.now() + graceMs;
    if (deadline >= this.#deadline) return;
    this.#deadline = deadline;
    this.#graceMs = graceMs;
    const about = { pod: keyOf(this.#pod) };
    for (const { id, name } of runtime.containers.filter(isRunning)) {
      const call = this.#ctx.cri.stopContainer(id, graceMs, {
        ...about, container: name,
      });
      // The first stop waits for the same end and sees any failure.
      call.then(undefined, () => {});
    }
  }

  *run(runtime: RuntimePod): Process {
    const { containers, initContainers = [], ephemeralContainers = [] }
      = this.#pod.spec;
    const running = runtime.containers.filter(isRunning);
    const victims = [...containers, ...ephemeralContainers, ...initContainers]
      .flatMap((container) => running
        .filter(({ name }) => name === container.name)
        .map((now) => ({ container, now })));
    yield* this.#killAll(victims);
    const about = { pod: keyOf(this.#pod) };
    yield* all(runtime.sandboxes.map(({ id }) =>
      this.#ctx.cri.stopPodSandbox(id, about)));
  }

  *#killAll(victims: readonly Victim[]): Process {
    const done = new Signal();
    let missing = victims.length;
    let problem: unknown;
    for (const { now } of victims) this.#alive.add(now.name);
    for (const victim of victims) {
      this.#ctx.spawn(`killing ${victim.now.name}`, () =>
        this.#kill(victim, (error) => {
          problem ??= error;
          missing -= 1;
          if (missing === 0) done.fire();
        }));
    }
    while (missing > 0) yield* done.wait();
    if (problem !== undefined) throw problem;
  }

  *#kill(
    { container, now }: Victim,
    ended: (problem?: unknown) => void,
  ): Process {
    const { name } = container;
    const first = this.#whoGoesBefore(container);
    try {
      yield* killContainer(this.#ctx, this.#pod, container, now, this.#graceMs,
        `Stopping container ${name}`, (ms) => this.#endOf(first, ms));
    } catch (error) {
      return ended(error);
    }
    this.#alive.delete(name);
    this.#news.fire();
    ended();
  }

  /** A sidecar outlives the apps, and the sidecars that came after it. */
  #whoGoesBefore(container: v1.Container): readonly string[] {
    const { containers, initContainers = [] } = this.#pod.spec;
    const place = initContainers.indexOf(container);
    if (place < 0 || !isSidecar(container)) return [];
    const later = initContainers.slice(place + 1).filter(isSidecar);
    return [...containers, ...later].map(({ name }) => name);
  }

  *#endOf(names: readonly string[], withinMs: Millis): Process {
    const { clock } = this.#ctx;
    const until = clock.now() + withinMs;
    const isWaiting = (): boolean => clock.now() < until
      && names.some((name) => this.#alive.has(name));
    if (!isWaiting()) return;
    const timer = clock.after(withinMs, () => this.#news.fire());
    while (isWaiting()) yield* this.#news.wait();
    timer.cancel();
  }
}
