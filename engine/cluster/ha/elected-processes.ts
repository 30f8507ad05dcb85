// Processes of the replicas that are elected. Controllers live within their
// manager's: they start when it leads, and freeze and end with it. Whoever
// exits is started again by its machine's kubelet, as a static Pod is.
// Different: there is no mirror Pod, and each controller has informers of its
// own.

import type { LocalCapability } from '../../kernel/instance.ts';
import { inOrder } from '../../kernel/sequence.ts';
import type { Step } from '../../kernel/sequence.ts';
import { MICROS_PER_SECOND } from '../../kernel/time.ts';
import type { Micros } from '../../kernel/time.ts';
import type { Builder } from '../create-cluster.ts';
import { fieldsOf } from '../untrusted.ts';

/** Time in which a kubelet notices that a container has ended. */
const RELIST_MICROS: Micros = MICROS_PER_SECOND;
/** Back-off of a kubelet: none at first, then from 10 s to 5 min, and none
 *  again after 10 min without an exit. */
const BACKOFF_MICROS: Micros = 10 * MICROS_PER_SECOND;
const BACKOFF_MAX_MICROS: Micros = 300 * MICROS_PER_SECOND;
const FORGOTTEN_MICROS: Micros = 600 * MICROS_PER_SECOND;

export class Processes {
  readonly #builder: Builder;
  /** Replicas that believe to lead, with the controllers that they have started
   *  since. */
  readonly #leaders = new Map<string, Set<string>>();
  readonly #exits = new Map<string, { at: Micros; wait: Micros }>();

  constructor(builder: Builder) {
    this.#builder = builder;
  }

  /** Gives what a replica's `ctx.process` is wired to. */
  capabilityOf(name: string): LocalCapability {
    const send = (request: unknown): void => {
      const { lead, exit } = fieldsOf(request);
      if (exit === true) this.#exit(name);
      else if (lead === true && !this.#leaders.has(name)) {
        this.#leaders.set(name, new Set());
        this.startWithin(name);
      }
    };
    return { send, call: () => ({ value: null, after: 0 }) };
  }

  /** Tells whether a replica believes that it leads. */
  leads(name: string): boolean {
    return this.#leaders.has(name);
  }

  /** Tells whether it also runs, and is not frozen. */
  isAtWork(name: string): boolean {
    return this.leads(name)
      && this.#builder.kernel.instance(name).state === 'running';
  }

  /** Starts the controllers that a leading manager has not started yet, and
   *  thaws those that are frozen. */
  startWithin(manager: string, thaws = false): void {
    const { kernel } = this.#builder;
    const { cause } = kernel;
    kernel.agenda.add(kernel.now, (): Step => {
      if (!this.isAtWork(manager)) return undefined;
      const started = this.#leaders.get(manager)!;
      const due = this.within(manager).filter((name) => !started.has(name)
        || (thaws && kernel.instance(name).state === 'paused'));
      return inOrder(due, (name) => {
        started.add(name);
        kernel.cause = cause;
        return kernel.start(name);
      });
    });
  }

  /** Ends the controllers of a replica whose process has ended. */
  ended(manager: string): void {
    this.#leaders.delete(manager);
    for (const name of this.within(manager)) this.#builder.kernel.crash(name);
  }

  within(manager: string): string[] {
    const builder = this.#builder;
    return [...builder.parts.values()]
      .filter((part) => part.within === manager && builder.isFilled(part))
      .map(({ name }) => name);
  }

  #exit(name: string): void {
    const { kernel } = this.#builder;
    const { now } = kernel;
    kernel.write('world', { kind: 'fault', what: 'exit', target: name });
    kernel.crash(name);
    const last = this.#exits.get(name);
    const wait = last === undefined || now - last.at > FORGOTTEN_MICROS ? 0
      : Math.min(Math.max(2 * last.wait, BACKOFF_MICROS), BACKOFF_MAX_MICROS);
    this.#exits.set(name, { at: now, wait });
    this.#restart(name, kernel.instance(name).run, wait + RELIST_MICROS);
  }

  /** Waits for as long as the machine's kubelet does not run. */
  #restart(name: string, run: number, after: Micros): void {
    const { kernel } = this.#builder;
    const instance = kernel.instance(name);
    const kubelet = kernel.instances.get(`kubelet/${instance.machine.name}`);
    if (kubelet === undefined) return;
    const { cause } = kernel;
    kernel.agenda.add(kernel.now + after, (): Step => {
      if (instance.run !== run) return undefined;
      kernel.cause = cause;
      if (kubelet.state !== 'running') {
        this.#restart(name, run, RELIST_MICROS);
        return undefined;
      }
      kernel.write('world', {
        kind: 'fault', what: 'start', target: name, when: `by ${kubelet.name}`,
      });
      return kernel.start(name);
    }, kubelet.state !== 'running');
  }
}
