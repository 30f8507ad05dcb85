// Requests, replies and streams between instances: what a lost reply, a
// refused connection, a reset and a time-out are. One object for the kernel.

import { entryOf } from './agenda.ts';
import type { Agenda } from './agenda.ts';
import { Batch, HostCall } from './host-call.ts';
import type { Arrivals, Outcome } from './host-call.ts';
import type { Instance } from './instance.ts';
import { KEEPALIVE_MICROS } from './network.ts';
import type { Network } from './network.ts';
import type {
  CallEffect, Input, KernelRefusal, Push, PushEffect, SendEffect,
} from './protocol.ts';
import { inOrder } from './sequence.ts';
import type { Step } from './sequence.ts';
import { MICROS_PER_SECOND } from './time.ts';
import type { Micros } from './time.ts';
import { addWaiting } from './pending-calls.ts';
import type { PendingCalls } from './pending-calls.ts';

/** What the kernel gives its exchange. */
export interface ExchangeHost {
  readonly now: Micros;
  /** Address -> the instance that listens there now. */
  readonly listeners: ReadonlyMap<string, Instance>;
  /** Address -> the last instance that listened there, alive or not. It says on
   *  which machine the address is. */
  readonly homes: ReadonlyMap<string, Instance>;
  deliver(instance: Instance, input: Input, cause: number): Step;
  /** Names a stream's purpose, which seeds its connection's latencies. */
  purposeOf(stream: HostCall): string;
  /** The journal entry that led to the present turn. */
  readonly cause: number;
  /** Called with a call's outcome before the client has it. Returns the journal
   *  entry that the client's next turn follows from. */
  settled(call: HostCall, outcome: Outcome): number;
  /** Called with a stream's items before the client has them. Returns the
   *  journal entry that the client's next turn follows from. */
  pushed(
    call: HostCall,
    items: readonly unknown[],
    cause: number,
  ): number;
}
/** A fault: what happens to one message of a call. */
export interface Interference {
  readonly lose?: boolean;
  readonly delay?: Micros;
  /** What the client is answered in the server's place. */
  readonly answer?: Outcome;
}
export type Interceptor =
  (call: HostCall, phase: Phase) => Interference | undefined;
/** Messages of a call: a push is what a stream brings later. */
export type Phase = 'request' | 'reply' | 'push';

/** After so long a client gives up a machine that does not answer its first
 *  packet (Dialer.Timeout of client-go's transport). */
const CONNECT_MICROS: Micros = 30 * MICROS_PER_SECOND;

export class Exchange implements Arrivals {
  readonly #agenda: Agenda;
  readonly #network: Network;
  readonly #host: ExchangeHost;
  readonly interceptors: Interceptor[] = [];
  #nextServeId = 1;
  /** Time-out in ms -> the calls that have it. */
  readonly #deadlines = new Map<number, PendingCalls>();

  constructor(agenda: Agenda, network: Network, host: ExchangeHost) {
    this.#agenda = agenda;
    this.#network = network;
    this.#host = host;
  }

  /** Sends a client's request, or opens its stream. */
  request(client: Instance, effect: CallEffect, address: string): void {
    const call = this.open(client, effect, address);
    this.#watchDeadline(call);
    const { listeners, homes } = this.#host;
    const server = listeners.get(address) ?? homes.get(address);
    if (server === undefined) {
      const message = `nobody has ever listened on ${address}`;
      this.#refuseLater(call, { kernel: 'refused', message });
      return;
    }
    call.connection = call.isStream
      ? this.#network.connect(client, server, this.#host.purposeOf(call))
      : this.#network.shared(client, server);
    const fault = this.#interference(call, 'request');
    if (fault?.lose) return;
    call.outcome = fault?.answer;
    const isToServer = call.outcome === undefined;
    this.#network.send(call.connection, isToServer, call, fault?.delay);
    if (this.#network.isCut(client, server)) this.#giveUpLater(call);
  }

  /** Sends a message that gets no reply. If no instance listens at the address,
   *  the sender gets it back as `unsent`. */
  send(client: Instance, { to, request }: SendEffect, address: string): void {
    const { cause, listeners, homes } = this.#host;
    const server = listeners.get(address) ?? homes.get(address);
    if (server === undefined) return;
    const connection = this.#network.shared(client, server);
    const { run } = client;
    this.#network.send(connection, true, entryOf(() => {
      const listener = listeners.get(address);
      if (listener?.machine.isUp) {
        const input: Input = {
          kind: 'serve', id: 0, address, from: client.name, request,
          stream: false,
        };
        return this.#host.deliver(listener, input, cause);
      }
      const unsent = entryOf(() => {
        const input: Input = { kind: 'unsent', to, request };
        if (client.run === run) return this.#host.deliver(client, input, cause);
      });
      // A dead machine refuses nothing.
      if (server.machine.isUp) this.#network.send(connection, false, unsent);
      else this.#agenda.enter(this.#host.now + CONNECT_MICROS, unsent);
    }));
  }

  /** Registers a call with its client. It is not sent yet. */
  open(client: Instance, effect: CallEffect, address: string): HostCall {
    const call = new HostCall(this, client, effect, address, this.#host);
    client.calls.set(call.id, call);
    if (call.isStream) client.streams.set(call.id, call);
    return call;
  }

  /** Sends a server's answer or refusal back to the client. */
  answer(server: Instance, serveId: number, outcome: Outcome): void {
    const call = server.serving.get(serveId);
    if (call === undefined) return;
    if (!call.isStream || !outcome.ok) server.serving.delete(serveId);
    const fault = this.#interference(call, 'reply');
    if (fault?.lose) return;
    call.outcome = outcome;
    this.#network.send(call.connection!, false, call, fault?.delay);
  }

  /** Hands the client its answer, in a turn of its own. */
  settle(call: HostCall, outcome: Outcome): Step {
    if (!call.isWanted || call.isSettled) return;
    call.isSettled = true;
    call.client.calls.delete(call.id);
    if (!outcome.ok) call.client.streams.delete(call.id);
    const cause = this.#host.settled(call, outcome);
    const { id } = call;
    const input: Input = outcome.ok
      ? { kind: 'reply', id, value: outcome.value }
      : { kind: 'refusal', id, error: outcome.error };
    return this.#host.deliver(call.client, input, cause);
  }

  push(server: Instance, { id, items, mayWait }: PushEffect): void {
    const call = server.serving.get(id);
    if (call === undefined || call.isOver) return;
    const { batch } = call;
    // What is pushed at one instant travels as one batch.
    if (batch !== undefined && batch.sentAt === this.#host.now) {
      batch.join(items, mayWait);
      return;
    }
    const fresh = new Batch(this, call, items, this.#host);
    fresh.mayWait = mayWait;
    call.batch = fresh;
    const fault = this.#interference(call, 'push');
    this.#network.send(call.connection!, false, fresh, fault?.delay);
  }

  deliverBatch(batch: Batch): Step {
    const { stream, items, cause } = batch;
    if (stream.batch === batch) stream.batch = undefined;
    if (!stream.isWanted || stream.isOver) return;
    const led = this.#host.pushed(stream, items, cause);
    const input: Push = { kind: 'push', id: stream.id, items };
    const mayWait = stream.mayWait || batch.mayWait;
    if (mayWait && stream.client.hold(input)) return;
    return this.#host.deliver(stream.client, input, led);
  }

  /** Ends a stream for a server; the client is told by a message. */
  end(server: Instance, serveId: number, error: unknown): void {
    const call = server.serving.get(serveId);
    if (call === undefined) return;
    server.serving.delete(serveId);
    this.#closeTowardsClient(call, error);
  }

  /** Ends a stream for its client; the server is told by a message. */
  close(client: Instance, id: number): void {
    const call = client.streams.get(id);
    if (call === undefined) return;
    client.streams.delete(id);
    client.calls.delete(id);
    call.isOver = true;
    this.#hangUpLater(call);
  }

  /** Breaks one stream as a reset would: both ends are told. */
  reset(call: HostCall): void {
    const message = 'the connection was reset';
    call.server?.serving.delete(call.serveId);
    this.#closeTowardsClient(call, { kernel: 'reset', message });
    this.#hangUpLater(call);
  }

  /** Ends all that a client has under way at an address, as the end of its
   *  connection does. */
  breakCalls(client: Instance, address: string): void {
    const calls = [...client.calls.values(), ...client.streams.values()];
    for (const call of new Set(calls)) {
      if (call.address !== address) continue;
      this.#agenda.add(this.#host.now, () => (call.isOver ? undefined
        : this.#break(call, 'the connection was closed')));
    }
  }

  /** A process ended while its machine lives: the machine closes all its
   *  connections, and both sides of each learn of it. */
  processEnded(instance: Instance): void {
    const message = `${instance.name} closed the connection`;
    const error: KernelRefusal = { kernel: 'reset', message };
    for (const call of instance.serving.values()) {
      // The first answer of a stream may still be on its way.
      if (call.isStream) this.#closeTowardsClient(call, error);
      else this.#refuseLater(call, error);
    }
    for (const call of instance.streams.values()) this.#hangUpLater(call);
  }

  /** Called when a machine loses its power or a link is cut. Neither side of a
   *  stream is told. After the keep-alive's time both sides close it, if
   *  `isStillSilent` says so then. So ends a request, too, that would wait
   *  longer than that for its answer. */
  wentSilent(instance: Instance, isStillSilent: (c: HostCall) => boolean) {
    const calls = [...instance.serving.values(), ...instance.streams.values()];
    for (const call of calls) {
      if (!this.#isLasting(call) || !isStillSilent(call)) continue;
      this.#agenda.add(this.#host.now + KEEPALIVE_MICROS, () => {
        if (!call.isOver && isStillSilent(call)) return this.#break(call);
      }, true);
    }
  }

  /** Tells whether a keep-alive may end the call before its time-out does. */
  #isLasting({ isStream, deadline }: HostCall): boolean {
    return isStream || deadline > this.#host.now + KEEPALIVE_MICROS;
  }

  /** Called when a request cannot reach its machine. Its client gives up after
   *  the keep-alive's time, if nobody has received the request by then. */
  #giveUpLater(call: HostCall): void {
    if (call.isStream || !this.#isLasting(call)) return;
    this.#agenda.add(this.#host.now + KEEPALIVE_MICROS, () =>
      (call.server === undefined ? this.#break(call) : undefined), true);
  }

  /** Delivers a request at its address, or refuses the connection. */
  arrive(call: HostCall): Step {
    const { address } = call;
    if (!call.isWanted || call.isSettled) return;
    const server = this.#host.listeners.get(address);
    if (server === undefined) {
      const home = this.#host.homes.get(address);
      // A dead machine says nothing; a living one refuses the connection.
      if (home !== undefined && !home.machine.isUp) {
        return this.#giveUpLater(call);
      }
      const message = `connection to ${address} refused`;
      return this.#refuseLater(call, { kernel: 'refused', message });
    }
    if (!server.machine.isUp) return;
    const id = this.#nextServeId;
    this.#nextServeId += 1;
    call.server = server;
    call.serveId = id;
    server.serving.set(id, call);
    const { client, request, isStream: stream } = call;
    const input: Input = {
      kind: 'serve', id, address, from: client.name, request, stream,
    };
    return this.#host.deliver(server, input, call.cause);
  }

  #refuseLater(call: HostCall, error: KernelRefusal): void {
    call.outcome = { ok: false, error };
    if (call.connection !== undefined) {
      this.#network.send(call.connection, false, call);
    } else this.#agenda.enter(this.#host.now, call);
  }

  #closeTowardsClient(call: HostCall, error: unknown): void {
    const { cause } = this.#host;
    this.#network.send(call.connection!, false, entryOf(() => {
      if (!call.isWanted || call.isOver) return;
      return this.#closed(call, error, cause);
    }));
  }

  #closed(call: HostCall, error: unknown, cause: number): Step {
    call.isOver = true;
    const { client, id } = call;
    if (!client.streams.delete(id)) return;
    if (client.calls.has(id)) {
      return this.settle(call, { ok: false, error });
    }
    const input: Input = error === undefined
      ? { kind: 'closed', id } : { kind: 'closed', id, error };
    return this.#host.deliver(client, input, cause);
  }

  #hangUpLater(call: HostCall): void {
    if (call.connection === undefined) return;
    this.#network.send(call.connection, true,
      entryOf(() => this.#hangUp(call)));
  }

  #hangUp(call: HostCall): Step {
    const { server, serveId } = call;
    if (server === undefined || !server.serving.delete(serveId)) return;
    const input: Input = { kind: 'hangup', id: serveId };
    return this.#host.deliver(server, input, call.cause);
  }

  /** Closes a silent stream on both sides, or ends a request. */
  #break(
    call: HostCall,
    message = 'the connection is dead: no answer to a keep-alive',
  ): Step {
    const error: KernelRefusal = { kernel: 'reset', message };
    if (!call.isStream) {
      call.server?.serving.delete(call.serveId);
      return this.settle(call, { ok: false, error });
    }
    const sides = [
      () => (call.server?.machine.isUp ? this.#hangUp(call) : undefined),
      () => (call.isWanted
        ? this.#closed(call, error, call.cause) : undefined),
    ];
    return inOrder(sides, (tell) => tell());
  }

  #interference(call: HostCall, phase: Phase): Interference | undefined {
    if (this.interceptors.length === 0) return undefined;
    for (const intercept of this.interceptors) {
      const fault = intercept(call, phase);
      if (fault !== undefined) return fault;
    }
    return undefined;
  }

  /** Keeps one agenda entry for each time-out in use, not for each call,
   *  because nearly all calls have the same time-out. */
  #watchDeadline(call: HostCall): void {
    const waiting = this.#deadlines.get(call.timeoutMs);
    if (waiting !== undefined) {
      addWaiting(waiting, call);
      return;
    }
    this.#deadlines.set(call.timeoutMs, { calls: [call], open: 0 });
    this.#armDeadline(call.timeoutMs, call.deadline);
  }

  #armDeadline(timeoutMs: number, at: Micros): void {
    this.#agenda.add(at, () => this.#expire(timeoutMs), true);
  }

  #expire(timeoutMs: number): Step {
    const { calls } = this.#deadlines.get(timeoutMs)!;
    const now = this.#host.now;
    const open = calls.filter((call) => !call.isSettled
      && call.isWanted);
    const late = open.filter(({ deadline }) => deadline <= now);
    const rest = open.filter(({ deadline }) => deadline > now);
    this.#deadlines.delete(timeoutMs);
    if (rest.length > 0) {
      this.#deadlines.set(timeoutMs, { calls: rest, open: rest.length });
      this.#armDeadline(timeoutMs, rest[0]!.deadline);
    }
    return inOrder(late, (call) => {
      const message = `no answer within ${call.timeoutMs} ms`;
      const error: KernelRefusal = { kernel: 'timeout', message };
      call.isOver = true;
      return this.settle(call, { ok: false, error });
    });
  }
}
