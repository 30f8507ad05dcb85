// One process of a container: a program that runs on virtual time, and how
// it takes signals. Upstream: the kernel's tasks and PID namespaces.
// Different: no memory, no file descriptors, no groups.

import type { Process, Wait } from '../../kernel/process.ts';
import type { Clock, Timer } from '../../machinery/contract/component.ts';
import type { Millis } from '../../machinery/api/meta.ts';

export type Signal =
  | 'SIGHUP' | 'SIGINT' | 'SIGQUIT' | 'SIGKILL' | 'SIGUSR1' | 'SIGUSR2'
  | 'SIGPIPE' | 'SIGTERM' | 'SIGWINCH';

export const SIGNAL_NUMBERS: Readonly<Record<Signal, number>> = {
  SIGHUP: 1, SIGINT: 2, SIGQUIT: 3, SIGKILL: 9, SIGUSR1: 10, SIGUSR2: 12,
  SIGPIPE: 13, SIGTERM: 15, SIGWINCH: 28,
};

/** 'TERM', 'SIGTERM' and '15' are one; undefined for anything else. */
export function signalOf(text: string): Signal | undefined {
  const name = text.startsWith('SIG') ? text : `SIG${text}`;
  const signals = Object.keys(SIGNAL_NUMBERS) as Signal[];
  return signals.find((signal) =>
    signal === name || String(SIGNAL_NUMBERS[signal]) === text);
}

/** Exit code after a segmentation fault. */
const CRASHED = 139;

/** What a program is told by the system call that ends it. */
export class ExitRequest {
  readonly code: number;

  constructor(code: number) {
    this.code = code;
  }
}

/** A wait for whatever comes first; woken at most once. */
class Wake implements Wait {
  #resume: (() => void) | undefined;

  subscribe(resume: () => void): void {
    this.#resume = resume;
  }

  wake(): void {
    const resume = this.#resume;
    this.#resume = undefined;
    resume?.();
  }
}

/** What a task needs of the container around it. */
export interface TaskHost {
  readonly clock: Clock;
  /** A task ended; told once. */
  ended(task: Task): void;
  /** The program itself is broken. */
  broke(error: unknown): void;
}

/** Origin of a program's start: its container, the kubelet for a probe or a
 *  hook, or a person who types. */
export type AskedBy = 'container' | 'hook' | 'person' | 'probe'
  | `line ${number}`;

export class Task {
  readonly pid: number;
  readonly askedBy: AskedBy;
  readonly host: TaskHost;
  /** Told its exit status, but for a container's first. */
  readonly onEnd: ((status: number) => void) | undefined;
  isAlive = true;
  /** The command line that `ps` shows. */
  title = '';
  /** Its exit status, once it has ended. */
  status = 0;
  /** What catches a signal: '' ignores it, a text is a shell's command, a
   *  function runs at once. Without an entry the default holds. */
  readonly catches = new Map<Signal, string | (() => void)>();
  /** Caught by a shell that has not yet come to run its command. */
  readonly pending: Signal[] = [];
  /** Ends the work that is done for it outside of its container, such as a
   *  terminal's kubectl. */
  release: (() => void) | undefined;
  #wake: Wake | undefined;
  readonly #timers = new Set<Timer>();

  constructor(
    host: TaskHost,
    pid: number,
    onEnd?: (status: number) => void,
    askedBy: AskedBy = 'container',
  ) {
    this.askedBy = askedBy;
    this.host = host;
    this.pid = pid;
    this.onEnd = onEnd;
  }

  /** Runs a program; its result is the exit status. Whatever it waited for, it
   *  goes no further once the task has ended. */
  run(program: Process<number>): void {
    const resume = (): void => {
      if (!this.isAlive) return;
      let result: IteratorResult<Wait, number>;
      try {
        result = program.next();
      } catch (error) {
        if (error instanceof ExitRequest) this.end(error.code);
        // A text too long, or a call too deep: a real program is killed then.
        else if (error instanceof RangeError) this.end(CRASHED);
        else this.host.broke(error);
        return;
      }
      if (result.done) this.end(result.value);
      else result.value.subscribe(resume);
    };
    resume();
  }

  /** The process is gone, wherever its program stood. */
  end(status: number): void {
    if (!this.isAlive) return;
    this.isAlive = false;
    this.status = status;
    for (const timer of this.#timers) timer.cancel();
    this.#timers.clear();
    this.#wake = undefined;
    this.release?.();
    this.host.ended(this);
  }

  signal(signal: Signal): void {
    if (!this.isAlive) return;
    if (signal === 'SIGKILL') return this.end(128 + SIGNAL_NUMBERS.SIGKILL);
    const caught = this.catches.get(signal);
    if (caught === '') return;
    if (typeof caught === 'function') return caught();
    if (caught !== undefined) {
      this.pending.push(signal);
      return this.wake();
    }
    // The kernel never applies a default action to a namespace's first
    // process: without a handler of its own it does not hear the signal.
    if (this.pid === 1) return;
    // Whoever does not care how large its terminal is goes on.
    if (signal === 'SIGWINCH') return;
    this.end(128 + SIGNAL_NUMBERS[signal]);
  }

  /** Cannot be interrupted by a caught signal, as a foreground command of a
   *  shell cannot. */
  sleep(ms: Millis, idle = false): Wait {
    const wake = new Wake();
    if (!this.isAlive) return wake;
    const timer = this.host.clock.after(ms, () => {
      this.#timers.delete(timer);
      wake.wake();
    }, { idle });
    this.#timers.add(timer);
    return wake;
  }

  /** Until `wake` is called: by a caught signal, or by a child's end. */
  pause(): Wait {
    this.#wake = new Wake();
    return this.#wake;
  }

  wake(): void {
    const wake = this.#wake;
    this.#wake = undefined;
    wake?.wake();
  }
}
