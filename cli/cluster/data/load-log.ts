// Loads store.log at startup and checks that it still has every confirmed
// write. A write is confirmed once a client may have seen it.

import fs from 'node:fs';
import { crc32 } from 'node:zlib';
import { UsageError } from '../../terminal/arguments.ts';
import { counted } from '../../terminal/wrap.ts';
import { readIfThere, replaceFile } from './atomic-files.ts';
import { Damage, Lines, linesOf, readRecords } from './log-format.ts';
import type { ParsedLog, Snapshot } from './log-format.ts';
import { recoverLog } from './recovery.ts';
import {
  isCovered, readWatermark, revisionOnly, watermarkPath,
} from './watermark.ts';
import type { Watermark } from './watermark.ts';

export interface LoadOptions {
  /** True if other files in the data folder show that store.log should
   *  exist. */
  readonly expectsLog?: boolean;
  /** Whether the previous run of the server kept a watermark file, which
   *  records how much of store.log was synced. Undefined if that is unknown. */
  readonly keptWatermark?: boolean | undefined;
  /** Rebuilds a damaged log from its intact records instead of refusing it. */
  readonly recover?: boolean | undefined;
  readonly warn?: ((message: string) => void) | undefined;
}

export interface LoadedLog extends ParsedLog {
  /** CRC-32 of the whole file. */
  readonly checksum: number;
}

const EMPTY: Snapshot = { revision: 0, at: 0, keys: [] };

/** Loads the log. If confirmed writes are missing and `recover` is not set,
 *  throws a UsageError without changing any file. */
export function loadLog(path: string, options: LoadOptions): LoadedLog {
  try {
    return load(path, options);
  } catch (error) {
    if (!(error instanceof Damage)) throw error;
    if (options.recover !== true) {
      throw new UsageError(`${error.message}. Nothing was changed. Restore the `
        + 'whole folder from a backup, or add --recover to start with the '
        + 'records that are still intact. --recover keeps a copy of the '
        + 'damaged files.');
    }
    const report = recoverLog(path);
    options.warn?.(`${error.message}. ${report}`);
    return load(path, options);
  }
}

function load(path: string, options: LoadOptions): LoadedLog {
  const watermark = watermarkOf(path, options);
  if (!fs.existsSync(path)) {
    if (options.expectsLog === true || watermark !== undefined) {
      throw new Damage(`${path} is missing, and it held all of the cluster's `
        + 'objects');
    }
    replaceFile(path, linesOf(EMPTY));
  }
  const bytes = readIfThere(path)!;
  const read = readRecords(bytes, path);
  const tail = bytes.subarray(read.length);
  if (watermark !== undefined) checkComplete(path, bytes, read, watermark);
  const isVerified = watermark !== undefined && options.keptWatermark !== false;
  if (!isVerified && tail.length > 0 && !isPartialLine(tail)) {
    throw new Damage(`${path} is damaged at byte ${read.length}`);
  }
  if (tail.length > 0) {
    fs.truncateSync(path, read.length);
    const why = isVerified ? 'No client was told that this write had succeeded.'
      : 'That is normal after a crash. If this folder is a copy, the copy may '
        + 'be incomplete.';
    options.warn?.(`dropped an unfinished write (${counted(tail.length, 'byte')
    }) from the end of ${path}. ${why}`);
  }
  return { ...read, checksum: crc32(bytes.subarray(0, read.length)) };
}

/** Reads the watermark file, which records how much of the log was synced.
 *  Returns undefined if the data folder has never had one. */
function watermarkOf(
  path: string,
  { keptWatermark }: LoadOptions,
): Watermark | undefined {
  const found = readWatermark(path);
  if (found === 'missing' && keptWatermark !== true) return undefined;
  if (typeof found === 'string') {
    throw new Damage(`${watermarkPath(path)} is ${found}, so the server cannot `
      + 'check that the log has every confirmed write');
  }
  // If the previous run was an older release, it may have compacted the log
  // without updating the watermark, so only the revision can be checked.
  return keptWatermark === false ? revisionOnly(found.revision) : found;
}

function checkComplete(
  path: string,
  bytes: Buffer,
  { saved: { revision }, length }: ParsedLog,
  watermark: Watermark,
): void {
  const isBehind = revision < watermark.revision;
  if (!isBehind && isCovered(bytes, watermark)) return;
  const cause = length < bytes.length
    ? `is damaged or cut off at byte ${length}`
    : isBehind ? 'was cut off or replaced by an older copy'
      : 'was edited, cut off or replaced since the server last wrote to it';
  throw new Damage(`${path} ${cause}${!isBehind ? '' : `: it is intact up to `
    + `revision ${revision}, but writes up to revision ${watermark.revision} `
    + 'were confirmed'}`);
}

/** Tells whether these bytes could be the start of a line whose write was
 *  interrupted, and not a complete line that was damaged later. */
function isPartialLine(tail: Buffer): boolean {
  if (tail.includes('\n') || tail.includes(0)) return false;
  const repaired = Buffer.concat([tail.subarray(0, -1), Buffer.from('\n')]);
  return new Lines(repaired).next() === undefined;
}
