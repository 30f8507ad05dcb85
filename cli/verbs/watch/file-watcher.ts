// Detects when a file is saved, using both change notifications and polling.
// Polling is needed because network folders and some containers deliver no
// notifications, and an editor may use up all file watchers.

import { statSync, watch } from 'node:fs';
import type { FSWatcher } from 'node:fs';
import { dirname } from 'node:path';

const LOOK_MS = 1_000;

/** Calls `tell` after each save, and sometimes spuriously. Returns a function
 *  that stops watching. */
export function onSave(file: string, tell: () => void): () => void {
  const watcher = folderWatcher(dirname(file), tell);
  let seen = stateOf(file);
  const clock = setInterval(() => {
    const state = stateOf(file);
    if (state === seen) return;
    seen = state;
    tell();
  }, LOOK_MS);
  return () => {
    watcher?.close();
    clearInterval(clock);
  };
}

function stateOf(file: string): string {
  const { mtimeMs, size } = statSync(file, { throwIfNoEntry: false }) ?? {};
  return `${mtimeMs} ${size}`;
}

/** Watches a whole folder, because editors save by replacing the file. Returns
 *  undefined if no watcher can be created. */
export function folderWatcher(
  folder: string, tell: () => void,
): FSWatcher | undefined {
  try {
    const watcher = watch(folder, tell);
    return watcher.on('error', () => watcher.close());
  } catch {
    return undefined;
  }
}
