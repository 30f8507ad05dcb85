// Runs a custom probe implementation, such as a learner's, for one container,
// in place of the kubelet's built-in probe worker.
// Upstream has no such extension point. The real probe worker is
// pkg/kubelet/prober/worker.go.

import type { Process } from '../../kernel/process.ts';
import type { Millis } from '../../machinery/api/meta.ts';
import { isFinished } from '../../machinery/api/pods.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import type { Timer } from '../../machinery/contract/component.ts';
import type { KubeletContext } from './context.ts';
import { containerEvent } from './events.ts';
import type { ProbeHook, ProbeTarget } from './extension-points.ts';
import { runProbe } from './probe.ts';
import { INITIAL, TITLES } from './prober.ts';
import type { ProbeKind, ProberHost, ProbeWorker } from './prober.ts';
import { statusNamed } from './runtime-pod.ts';

/** How often the prober checks whether a new container has started. */
const LOOK_MS: Millis = 500;

export class CustomProber implements ProbeWorker {
  readonly kind: ProbeKind;
  pod: v1.Pod;
  containerId = '';
  readonly #ctx: KubeletContext;
  readonly #container: v1.Container;
  readonly #probe: v1.Probe;
  readonly #host: ProberHost;
  readonly #part: ProbeHook;
  #ticker: Timer | undefined;
  #isStopped = false;
  /** True while probing is paused until the container is replaced. This happens
   *  when the liveness probe fails, or when the startup probe has a final
   *  result. */
  #isOnHold = false;

  constructor(
    ctx: KubeletContext,
    pod: v1.Pod,
    container: v1.Container,
    kind: ProbeKind,
    probe: v1.Probe,
    host: ProberHost,
    part: ProbeHook,
  ) {
    this.#ctx = ctx;
    this.pod = pod;
    this.#container = container;
    this.kind = kind;
    this.#probe = probe;
    this.#host = host;
    this.#part = part;
  }

  start(): void {
    this.#look();
    this.#ticker = this.#ctx.clock.every(LOOK_MS, () => this.#look());
  }

  stop(): void {
    this.#isStopped = true;
    this.#ticker?.cancel();
  }

  runNow(): void {
    this.#look();
  }

  #look(): void {
    const status = this.#host.status();
    if (isFinished({ status })) return this.stop();
    const now = statusNamed(status, this.#container.name);
    const isNew = now?.state?.running !== undefined
      && now.containerID !== undefined && now.containerID !== this.containerId;
    if (!isNew || this.#isStopped) return;
    if (this.containerId !== '') this.#host.forget(this.containerId);
    this.containerId = now.containerID!;
    this.#isOnHold = false;
    this.#host.set(this, this.containerId, INITIAL[this.kind]);
    const target = this.#targetFor(now);
    this.#ctx.begin(() => this.#part(this.kind, this.#probe, target))
      .then(undefined, (error) => this.#ctx.log(`${this.kind} probe: ${
        this.#container.name} requeued after error: ${
        this.#ctx.wordsOf(error)}`));
  }

  #targetFor(now: v1.ContainerStatus): ProbeTarget {
    const own = (): v1.ContainerStatus | undefined => {
      const found = statusNamed(this.#host.status(), now.name);
      return found?.containerID === now.containerID ? found : undefined;
    };
    const isEnding = (): boolean => this.kind !== 'readiness'
      && this.pod.metadata.deletionTimestamp !== undefined;
    const isHeld = (): boolean =>
      this.#isOnHold || now.containerID !== this.containerId;
    const isOver = (): boolean => this.#isStopped || isEnding() || isHeld()
      || own()?.state?.running === undefined;
    return {
      ask: () => this.#ctx.begin(() => this.#ask(now)),
      tell: (result) => {
        if (isOver()) return;
        this.#host.set(this, now.containerID!, result);
        this.#isOnHold = this.kind === 'startup'
          || (this.kind === 'liveness' && result === 'failure');
      },
      get hasStarted() { return own()?.started === true; },
      get isOver() { return isOver(); },
    };
  }

  *#ask(now: v1.ContainerStatus): Process<'success' | 'failure'> {
    const { result, output } = yield* runProbe(
      this.#ctx, now, this.#container, this.#probe, this.kind,
      this.#host.status()?.podIP ?? '',
    );
    if (result === 'failure') {
      containerEvent(this.#ctx, this.pod, this.#container.name, 'Warning',
        'Unhealthy', `${TITLES[this.kind]} probe failed: ${output}`);
    }
    return result;
  }
}
