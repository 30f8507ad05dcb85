// Tracks a node's memory and disk usage, and reports each change to its
// kubelet.
// Upstream: cgroups and file systems, as cadvisor reads them. Here, only the
// usage that simulated programs and scenarios explicitly declare is counted.

import type { ServerStream } from '../../machinery/contract/component.ts';
import { CPU_WINDOW_MS } from '../../machinery/contract/container-stats.ts';
import type { ContainerStats }
  from '../../machinery/contract/container-stats.ts';
import type { Amount, Usage } from '../../node/kubelet/host-os-client.ts';
import type { Container } from './container.ts';
import { usualMemory } from './idle-memory.ts';

const NOTHING: Amount = { memory: 0, storage: 0 };

export class UsageMeter {
  readonly #containers = new Map<string, Amount>();
  readonly #watchers = new Set<ServerStream>();
  #system = NOTHING;

  /** Sets the usage of container `id`, or of the node's system if `id` is
   *  undefined. */
  take(id: string | undefined, taken: Partial<Amount>): void {
    if (id === undefined) this.#system = { ...this.#system, ...taken };
    else {
      const before = this.#containers.get(id) ?? NOTHING;
      this.#containers.set(id, { ...before, ...taken });
    }
    this.#tell();
  }

  /** Releases an exited container's memory. Its files still use disk space. */
  ended(id: string): void {
    if (this.#containers.has(id)) this.take(id, { memory: 0 });
  }

  removed(id: string): void {
    if (this.#containers.delete(id)) this.#tell();
  }

  watch(stream: ServerStream): void {
    this.#watchers.add(stream);
    stream.onClosed(() => this.#watchers.delete(stream));
    if (this.#containers.size > 0 || this.#system !== NOTHING) {
      stream.push([this.#usage()]);
    }
  }

  #usage(): Usage {
    return {
      containers: Object.fromEntries(this.#containers), system: this.#system,
    };
  }

  #tell(): void {
    if (this.#watchers.size === 0) return;
    const usage = this.#usage();
    for (const watcher of this.#watchers) watcher.push([usage]);
  }
}

export function statsOf(container: Container): ContainerStats {
  const { spec, startedAt, cpu, isListening } = container;
  const memory = container.memory || usualMemory(container);
  const now = container.clock.now();
  const end = now - now % CPU_WINDOW_MS;
  const ms = Math.min(CPU_WINDOW_MS, Math.max(0, end - startedAt));
  const cpuMs = cpu.used(now, ms, isListening);
  return {
    pod: spec.pod, container: spec.container, startedAt, cpuMs, memory,
  };
}
