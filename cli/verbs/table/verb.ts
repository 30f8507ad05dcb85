// The definition of a CLI subcommand, or verb. Each subcommand imports its
// implementation only when it runs, so that help can be shown without loading
// the engine.

import type { Terminal } from '../../terminal/terminal.ts';

/** A CLI subcommand. The site's CLI reference page extracts `summary` and
 *  `usage` from the source code, so keep those two fields first and in this
 *  order, each as a single string literal. */
export interface Verb {
  /** The subcommand's one-line description in the help, in lowercase and
   *  without a period. */
  readonly summary: string;
  /** The arguments that follow the subcommand's name in its usage line. */
  readonly usage: string;
  /** The body of the subcommand's help text, in lines of at most 80 columns. */
  readonly details: string;
  readonly run: (
    args: readonly string[],
    terminal: Terminal,
  ) => Promise<number>;
}

export type VerbTable = Readonly<Record<string, Verb>>;
