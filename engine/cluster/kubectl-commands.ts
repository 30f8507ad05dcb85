// Starts kubectl commands and shell lines in the cluster's terminal, and
// collects their output and results.

import { assert } from '../kernel/assert.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { EntryBody } from '../machinery/contract/journal.ts';
import { sentence } from './journal/observer.ts';
import type { KubectlInput, KubectlResult, KubectlRun } from './options.ts';

/** Either kubectl's arguments or a whole shell line. */
type CommandLine =
  | { readonly args: readonly string[] } | { readonly line: string };

/** Throws if a JavaScript caller passes a string instead of an argument list,
 *  or the reverse. TypeScript catches this at compile time. */
function checkTyped(typed: CommandLine): void {
  if ('line' in typed ? typeof typed.line === 'string'
    : Array.isArray(typed.args)) return;
  const found = JSON.stringify('line' in typed ? typed.line : typed.args);
  throw new Error('expected kubectl([\'get\', \'pods\']) or '
    + `shell('kubectl get pods'), found ${found}`);
}

export interface Command {
  /** The command line as a user would type it, such as 'kubectl get pods'. */
  readonly line: string;
  readonly run: KubectlRun;
}

export class Commands {
  readonly #kernel: Kernel<EntryBody>;
  #nextId = 1;
  #started: readonly Command[] = [];

  constructor(kernel: Kernel<EntryBody>) {
    this.#kernel = kernel;
  }

  /** The commands that are still running. */
  get underWay(): readonly Command[] {
    this.#started = this.#started.filter(({ run }) => run.result === undefined);
    return this.#started;
  }

  start(typed: CommandLine, input: string | KubectlInput): KubectlRun {
    checkTyped(typed);
    const id = this.#nextId;
    this.#nextId += 1;
    const run = {
      result: undefined as KubectlResult | undefined, stdout: '', stderr: '',
      printed: '',
      interrupt: () =>
        void this.#kernel.ask('kubectl', { interrupt: id }, () => {}),
    };
    const hear = (stream: 'stdout' | 'stderr', text: string): void => {
      run[stream] += text;
      run.printed += text;
    };
    const { stdin = '', files = {} } = typeof input === 'string'
      ? { stdin: input } : input;
    const request = { ...typed, stdin, files, id, hear };
    const step = this.#kernel.ask('kubectl', request, (outcome) => {
      run.result = outcome.ok ? outcome.value as KubectlResult : {
        stdout: '', stderr: `error: ${sentence(outcome.error)}\n`, code: 1,
      };
    });
    assert(step === undefined, 'kubectl runs in this process');
    const line = 'line' in typed
      ? typed.line : `kubectl ${typed.args.join(' ')}`;
    this.#started = [...this.underWay, { line, run }];
    return run;
  }
}
