// Ctrl-C support: terminates a running command wherever it is waiting.
// Upstream: kubectl/pkg/util/interrupt. Unlike upstream, any command can be
// interrupted, and it exits with the code that a shell would report.

import { runProcess } from '../kernel/process.ts';
import type { Process, Wait } from '../kernel/process.ts';

/** Exit code that shells report for a command ended by SIGINT. */
const INTERRUPTED = 130;

type Outcome = { readonly code: number } | { readonly error: unknown };

export class Interruptible implements Wait {
  readonly #process: Process<number>;
  #outcome: Outcome | undefined;
  #resume: (() => void) | undefined;

  constructor(process: Process<number>) {
    this.#process = process;
  }

  /** Runs the process until it finishes or is interrupted. */
  *run(): Process<number> {
    yield this;
    const outcome = this.#outcome!;
    if ('error' in outcome) throw outcome.error;
    return outcome.code;
  }

  subscribe(resume: () => void): void {
    this.#resume = resume;
    runProcess(this.#process, (code) => this.#end({ code }),
      (error) => this.#end({ error }));
  }

  interrupt(): void {
    if (this.#outcome !== undefined) return;
    // Stop the command's generator. Its `finally` blocks close any open
    // watches.
    this.#process.return(INTERRUPTED);
    this.#end({ code: INTERRUPTED });
  }

  #end(outcome: Outcome): void {
    if (this.#outcome !== undefined) return;
    this.#outcome = outcome;
    this.#resume?.();
  }
}
