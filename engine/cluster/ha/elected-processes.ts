// Manages the processes of replicas that use leader election. Controllers run
// inside their controller manager. They start when the manager becomes the
// leader, and they pause and exit with the manager. The machine's kubelet
// restarts a replica that exits, as it would a static Pod. Unlike upstream,
// each controller has its own informers.

import type { LocalCapability } from '../../kernel/instance.ts';
import { inOrder } from '../../kernel/sequence.ts';
import type { Step } from '../../kernel/sequence.ts';
import { MICROS_PER_SECOND } from '../../kernel/time.ts';
import type { Micros } from '../../kernel/time.ts';
import type { Builder } from '../create-cluster.ts';
import { fieldsOf } from '../untrusted.ts';

/** The time that a kubelet takes to notice that a container has exited. */
const RELIST_MICROS: Micros = MICROS_PER_SECOND;
/** The kubelet's restart backoff: none at first, then from 10 s up to 5 min. It
 *  resets after 10 min without an exit. */
const BACKOFF_MICROS: Micros = 10 * MICROS_PER_SECOND;
const BACKOFF_MAX_MICROS: Micros = 300 * MICROS_PER_SECOND;
const FORGOTTEN_MICROS: Micros = 600 * MICROS_PER_SECOND;

export class ElectedProcesses {
  readonly #builder: Builder;
  /** The replicas that consider themselves leaders, each with the controllers
   *  that it has started since it was elected. */
  readonly #leaders = new Map<string, Set<string>>();
  readonly #exits = new Map<string, { at: Micros; wait: Micros }>();

  constructor(builder: Builder) {
    this.#builder = builder;
  }

  /** Returns the implementation of `ctx.process`, through which the named
   *  replica reports that it has won its leader election, or exits. */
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

  /** Whether a replica considers itself the leader. */
  leads(name: string): boolean {
    return this.#leaders.has(name);
  }

  /** Whether a replica considers itself the leader and is running, not
   *  paused. */
  isAtWork(name: string): boolean {
    return this.leads(name)
      && this.#builder.kernel.instance(name).state === 'running';
  }

  /** Starts any controllers that the leading controller manager has not started
   *  yet. If `thaws` is true, also resumes paused controllers. */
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
        // A user's controller may be asynchronous, so it starts after the boot.
        if (kernel.now < 0 && this.#builder.isCustom(name)) return undefined;
        kernel.cause = cause;
        return kernel.start(name);
      });
    });
  }

  /** Kills the controllers of a manager whose process has exited. */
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
    this.#builder.runs.fails(name);
    kernel.crash(name);
    const last = this.#exits.get(name);
    const wait = last === undefined || now - last.at > FORGOTTEN_MICROS ? 0
      : Math.min(Math.max(2 * last.wait, BACKOFF_MICROS), BACKOFF_MAX_MICROS);
    this.#exits.set(name, { at: now, wait });
    this.#restart(name, kernel.instance(name).run, wait + RELIST_MICROS);
  }

  /** Restarts a replica after a delay. If the machine's kubelet is down by
   *  then, the restart waits for the kubelet. */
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
