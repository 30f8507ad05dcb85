// The timeout after which a scenario interrupts a command, as if with Ctrl-C.

import { parseDuration } from './duration.ts';

/** A scenario command's base timeout, in virtual time. Its explicit waits are
 *  added to this. */
const LIMIT_MS = 120_000;
/** Matches an explicit wait: a `--timeout` flag or a `sleep`. */
const WAITS = /--timeout[= ]\s*['"]?([\w.]+)|\bsleep\s+([\w.]+)/g;

/** Returns a command's timeout in milliseconds, including explicit waits such
 *  as `kubectl wait --timeout=5m`. */
export function limitOf(line: string): number {
  let limitMs = LIMIT_MS;
  for (const [, timeout = '', sleep = ''] of line.matchAll(WAITS)) {
    limitMs += parseDuration(timeout) ?? parseDuration(sleep)
      ?? parseDuration(`${sleep}s`) ?? 0;
  }
  return limitMs;
}
