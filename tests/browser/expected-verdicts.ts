// Grades submissions in Node, to get the expected verdicts for browser tests.
import { execFileSync } from 'node:child_process';

export interface Submitted {
  readonly exercise: string;
  readonly file: string;
  readonly text: string;
}

interface Judged {
  readonly file: string;
  readonly verdicts: Readonly<Record<string, {
    readonly text: string;
    readonly verdict: string;
  }>>;
}

const judged = new Map<string, Judged>();

/** Grades the named submissions (all by default) in a child process, as the CLI
 *  would. Results are cached per Playwright worker. */
export function judgedInNode(slug: string, names: readonly string[]): Judged {
  const key = [slug, ...names].join(' ');
  const known = judged.get(key) ?? judgeInNode(slug, names);
  judged.set(key, known);
  return known;
}

function judgeInNode(slug: string, names: readonly string[]): Judged {
  const script = 'tests/harness/verdicts-in-node.ts';
  const output = execFileSync(process.execPath, [script, slug, ...names], {
    encoding: 'utf8', maxBuffer: 100_000_000,
  });
  return JSON.parse(output) as Judged;
}
