// The test runner's command line.
import { parseArgs } from 'node:util';
import { PHASES } from './scheduler.ts';
import type { Phase } from './scheduler.ts';

export const USAGE = `Usage: npm run check | npm test | npm run test:long
Options go after "--", as in: npm test -- --bail

  --bail          stop at the first failure
  --no-cache      also run the expensive checks whose inputs have not changed
  --only PHASES   run only these phases, separated by commas:
                  ${PHASES.join(', ')}
  --since COMMIT  check what has changed since this commit`;

export class UsageError extends Error {}

export interface Options {
  /** Whether to run only the tests that the changed files can affect. */
  readonly changed: boolean;
  readonly since: string | undefined;
  readonly long: boolean;
  readonly cache: boolean;
  readonly bail: boolean;
  readonly only: readonly Phase[];
  readonly help: boolean;
}

const FLAG = { type: 'boolean', default: false } as const;
const OPTIONS = {
  'changed': FLAG, 'long': FLAG, 'bail': FLAG, 'no-cache': FLAG, 'help': FLAG,
  'since': { type: 'string' }, 'only': { type: 'string' },
} as const;

function phaseNamed(name: string): Phase {
  const phase = PHASES.find((each) => each === name);
  if (phase === undefined) throw new Error(`There is no phase "${name}".`);
  return phase;
}

export function readOptions(args: string[]): Options {
  try {
    const { values } = parseArgs({ args, options: OPTIONS });
    const { changed, since, long, bail, only, help } = values;
    return {
      changed: changed || since !== undefined, since, long, bail, help,
      cache: !long && !values['no-cache'],
      only: only?.split(',').map(phaseNamed) ?? PHASES,
    };
  } catch (error) {
    throw new UsageError((error as Error).message);
  }
}
