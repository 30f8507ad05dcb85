// The settings that all jobs of a test run share, and a function that starts a
// job's process.
import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { run } from '../say.mjs';
import type { Keys } from './keys.ts';
import type { Exit } from './results.ts';

export interface Context {
  readonly isLong: boolean;
  /** False if the linter's cache and the stored input hashes (see keys.ts) must
   *  be ignored. */
  readonly usesCache: boolean;
  /** The input hashes of checks that passed in earlier runs (see keys.ts).
   *  Empty if the cache is not used. */
  readonly keys: Keys;
  readonly cores: number;
  /** Whether the first failure ends the run. */
  readonly bail: boolean;
  /** A temporary folder for reports. */
  readonly scratch: string;
}

export const LONG_TIER = 'only npm run test:long runs them';

/** The time after which a hung job is killed, so that the other jobs still get
 *  reported. */
const JOB_TIMEOUT_MS = 2_700_000;

/** The engine allocates many short-lived objects, and a larger young
 *  generation collects them less often. */
export const NODE_FLAGS = ['--max-semi-space-size=64'];

export function reportPath({ scratch }: Context): string {
  return join(scratch, `${randomUUID()}.json`);
}

/** Runs a command and collects its output, so that the output of parallel jobs
 *  is not interleaved. */
export function execute(
  { isLong, usesCache }: Context,
  [command, ...args]: readonly string[],
  signal: AbortSignal,
  env: Readonly<Record<string, string | undefined>> = {},
): Promise<Exit> {
  return run(command!, args, {
    quiet: true, silent: true, heartbeat: false, signal,
    timeoutMs: isLong ? undefined : JOB_TIMEOUT_MS,
    env: {
      CLUSTERWRIGHT_LONG: isLong ? '1' : undefined,
      CLUSTERWRIGHT_NO_CACHE: usesCache ? undefined : '1',
      ...env,
    },
  }) as Promise<Exit>;
}
