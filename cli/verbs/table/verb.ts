// The definition of a CLI subcommand, or verb. Each subcommand imports its
// implementation only when it runs, so that help can be shown without loading
// the engine.

import type { Terminal } from '../../terminal/terminal.ts';

/** The site's CLI reference page extracts `summary` and `usage` from the source
 *  code. Keep those two fields first and in this order, each as a single string
 *  literal. */
export interface Verb {
  /** One line for the list of verbs, in lower case and without a period. */
  readonly summary: string;
  /** What follows the verb's name in the usage line. */
  readonly usage: string;
  /** The rest of the verb's help, in lines of at most 80 columns. */
  readonly details: string;
  readonly run: (
    args: readonly string[],
    terminal: Terminal,
  ) => Promise<number>;
}

export type VerbTable = Readonly<Record<string, Verb>>;
