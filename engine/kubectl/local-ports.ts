// Simulates the local ports of the machine that runs kubectl. `port-forward`
// listens on them, and programs in the terminal connect to them.
// Upstream: the operating system's loopback interface. Unlike on a real
// machine, a connection waits for a command that is about to listen. This is
// needed because no simulated time passes between two commands typed in the
// terminal.

import type { Process } from '../kernel/process.ts';
import type { Delivery, Packet } from '../machinery/packets/packet.ts';
import { Signal } from '../machinery/base/signal.ts';

export type Listener = (packet: Packet) => Process<Delivery>;

/** The first port of Linux's ephemeral range, used when port 0 is requested. */
const EPHEMERAL = 32_768;

export class LocalPorts {
  readonly #listeners = new Map<number, Listener>();
  /** One signal for each command that is about to listen. The signal fires once
   *  the command knows which ports it will use. */
  readonly #preparing = new Set<Signal>();

  /** Delays connections while `work` determines which ports to listen on. */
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

  /** Listens on a port (0 picks a free one) and returns its number, or
   *  undefined if it is in use. */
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
