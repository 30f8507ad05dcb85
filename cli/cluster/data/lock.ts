// Keeps a second server out of a data folder. The operating system releases the
// lock no matter how the process exits. Node has no flock, so this uses Node's
// built-in SQLite, which takes a file lock on every platform.

import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { UsageError } from '../../terminal/arguments.ts';
import { OWNER_ONLY } from './atomic-files.ts';

export const LOCK = 'lock';
const SQLITE_BUSY = 5;

/** Locks the folder and returns the unlock function. Throws a UsageError if
 *  another process holds the lock. */
export function lock(folder: string): () => void {
  const path = join(folder, LOCK);
  // Do not reopen an existing file: closing any descriptor of a file releases
  // the process's locks on it.
  if (!existsSync(path)) writeFileSync(path, '', { mode: OWNER_ONLY });
  const database = new DatabaseSync(path);
  try {
    database.exec('PRAGMA journal_mode = MEMORY; BEGIN EXCLUSIVE');
  } catch (error) {
    database.close();
    const { errcode, message } = error as Error & { errcode?: number };
    throw new UsageError(errcode === SQLITE_BUSY
      ? `${folder} is in use by another clusterwright cluster: stop that one, `
        + 'or choose another --data'
      : `${path} cannot be locked: ${message}`);
  }
  return () => database.close();
}
