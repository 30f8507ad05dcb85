// Ports of the machine on which kubectl runs: port-forward listens on them, and
// the terminal's programs connect to them. Upstream: the kernel's loopback.
// Different: a connection waits for a command that is about to listen, because
// no time passes here between two lines that somebody types.

import type { Process } from '../kernel/process.ts';
import type { Delivery, Packet } from '../machinery/packets/packet.ts';
import { Signal } from '../machinery/base/signal.ts';

export type Listener = (packet: Packet) => Process<Delivery>;

/** First port that Linux gives to whoever asks for any. */
const EPHEMERAL = 32_768;

export class LocalPorts {
  readonly #listeners = new Map<number, Listener>();
  /** Commands that are about to listen; each is fired once it knows. */
  readonly #preparing = new Set<Signal>();

  /** Holds connections back while `work` finds out on which ports to listen. */
  *prepare<T>(work: Process<T>): Process<T> {
    const done = new Signal();
    this.#preparing.add(done);
    try {
      return yield* work;
    } finally {
      this.#preparing.delete(done);
      done.fire();
    }
  }

  /** Opens a port, or with 0 any free one; undefined if it is taken. */
  listen(asked: number, listener: Listener): number | undefined {
    let port = asked || EPHEMERAL;
    while (asked === 0 && this.#listeners.has(port)) port += 1;
    if (this.#listeners.has(port)) return undefined;
    this.#listeners.set(port, listener);
    return port;
  }

  close(port: number): void {
    this.#listeners.delete(port);
  }

  *connect(packet: Packet): Process<Delivery> {
    for (const done of this.#preparing) {
      if (!this.#listeners.has(packet.port)) yield* done.wait();
    }
    const listener = this.#listeners.get(packet.port);
    return listener === undefined
      ? { outcome: 'refused', hops: [] } : yield* listener(packet);
  }
}
