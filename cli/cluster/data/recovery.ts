// Rebuilds a damaged store.log from its intact records, for `clusterwright
// cluster --recover`.

import fs from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { KeyValue } from '../../../engine/entry/served-cluster.ts';
import { counted } from '../../terminal/wrap.ts';
import { readIfThere, replaceFile, syncFolder } from './atomic-files.ts';
import { applyCommit, checkVersion, Lines, linesOf } from './log-format.ts';
import type { Commit, Head, Snapshot } from './log-format.ts';
import {
  readWatermark, revisionOnly, saveWatermark, watermarkPath,
} from './watermark.ts';

/** Matches the subfolders that hold copies of damaged files. */
export const BACKUP_NAME = /^damaged-\d+$/;

/** Backs up and replaces the damaged files, and returns a report for the user.
 *  An interrupted recovery can be run again. */
export function recoverLog(path: string): string {
  const found = salvage(readIfThere(path) ?? Buffer.alloc(0), path);
  const watermark = readWatermark(path);
  // Clients may have seen the lost revisions, so those are never used again.
  const revision = Math.max(found.revision,
    typeof watermark === 'string' ? 0 : watermark.revision);
  const backup = backUp(dirname(path), [path, watermarkPath(path)]);
  replaceFile(path, linesOf({ ...found, revision }));
  saveWatermark(path, revisionOnly(revision));
  const copy = backup === undefined ? '' : ` The old files are in ${backup}.`;
  return `Recovered ${counted(found.keys.length, 'object')}. Objects may be `
    + `missing or out of date, and deleted ones may be back.${copy}`;
}

/** Applies every intact record, including those that come after the damage. */
function salvage(bytes: Buffer, path: string): Snapshot {
  const keys = new Map<string, KeyValue>();
  const commits: Commit[] = [];
  let revision = 0;
  let at = 0;
  for (const lines = new Lines(bytes); lines.at < bytes.length;) {
    const record = lines.next<Head | KeyValue | Commit>();
    if (record === undefined) continue;
    if ('key' in record) {
      keys.set(record.key, record);
      revision = Math.max(revision, record.modRevision);
      continue;
    }
    if ('version' in record) checkVersion(record.version, path);
    else if ('put' in record) commits.push(record);
    else continue;
    revision = Math.max(revision, record.revision);
    at = Math.max(at, record.at);
  }
  commits.sort((a, b) => a.revision - b.revision);
  for (const commit of commits) applyCommit(keys, commit);
  return { revision, at, keys: [...keys.values()] };
}

/** Returns the new subfolder, or undefined if none of the files exists. */
function backUp(folder: string, paths: readonly string[]): string | undefined {
  const existing = paths.filter((path) => fs.existsSync(path));
  if (existing.length === 0) return undefined;
  let number = 1;
  while (fs.existsSync(join(folder, `damaged-${number}`))) number += 1;
  const backup = join(folder, `damaged-${number}`);
  fs.mkdirSync(backup, { mode: 0o700 });
  for (const path of existing) {
    replaceFile(join(backup, basename(path)), [fs.readFileSync(path)]);
  }
  syncFolder(folder);
  return backup;
}
