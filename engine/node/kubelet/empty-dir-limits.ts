// Evicts Pods whose emptyDir volume exceeds its sizeLimit.
// Upstream: emptyDirLimitEviction of pkg/kubelet/eviction/eviction_manager.go,
// using the volume sizes from pkg/kubelet/server/stats. The messages match
// upstream's. Unlike upstream, volumes are measured only while a Pod on the
// node has a sizeLimit.

import type { Process } from '../../kernel/process.ts';
import { isApiError } from '../../machinery/api/errors.ts';
import type { Millis } from '../../machinery/api/meta.ts';
import { canonicalQuantity, wholeValue }
  from '../../machinery/api/quantity.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import type { KubeletContext } from './context.ts';
import type { EvictionHost } from './eviction.ts';
import { hostPathOf } from './volumes.ts';

/** Upstream's --volume-stats-agg-period. */
const MEASURE_MS: Millis = 60_000;
/** Grace period of an evicted Pod. */
const GRACE_MS: Millis = 1_000;

export class SizeLimits {
  readonly #ctx: KubeletContext;
  readonly #host: Pick<EvictionHost, 'active' | 'evict'>;
  #isAtWork = false;

  constructor(
    ctx: KubeletContext,
    host: Pick<EvictionHost, 'active' | 'evict'>,
  ) {
    this.#ctx = ctx;
    this.#host = host;
  }

  /** Starts measuring volumes periodically, if the Pod has a sizeLimit. */
  watch(pod: v1.Pod): void {
    if (this.#isAtWork || !hasLimit(pod)) return;
    this.#isAtWork = true;
    this.#ctx.spawn('size limits', () => this.#work());
  }

  *#work(): Process {
    for (;;) {
      yield* this.#ctx.clock.sleep(MEASURE_MS, { idle: true });
      const pods = this.#host.active().map(({ pod }) => pod).filter(hasLimit);
      if (pods.length === 0) break;
      for (const pod of pods) yield* this.#judge(pod);
    }
    this.#isAtWork = false;
  }

  *#judge(pod: v1.Pod): Process {
    for (const volume of pod.spec.volumes ?? []) {
      const limit = volume.emptyDir?.sizeLimit;
      if (limit === undefined || wholeValue(limit) === 0) continue;
      const bytes = yield* this.#measured(hostPathOf(pod, volume));
      if (bytes <= wholeValue(limit)) continue;
      const message = `Usage of EmptyDir volume "${volume.name}" exceeds the `
        + `limit "${canonicalQuantity(limit)}". `;
      this.#ctx.client.events.event(pod, 'Warning', 'Evicted', message);
      this.#host.evict(pod, { reason: 'Evicted', message, graceMs: GRACE_MS });
      return;
    }
  }

  /** Returns a directory's size in bytes, or 0 if the node does not respond. */
  *#measured(path: string): Process<number> {
    try {
      return yield* this.#ctx.host.measure(path);
    } catch (error) {
      if (!isApiError(error)) throw error;
      return 0;
    }
  }
}

function hasLimit({ spec: { volumes = [] } }: v1.Pod): boolean {
  return volumes.some(({ emptyDir }) => emptyDir?.sizeLimit !== undefined);
}
