// The watermark is a separate file that records how much of store.log has been
// synced. It is needed to detect truncation, because a truncated log still
// looks valid.

import fs from 'node:fs';
import { crc32 } from 'node:zlib';
import { z } from 'zod';
import { readIfThere, replaceFile } from './atomic-files.ts';
import { checksummed, Lines } from './log-format.ts';

const schema = z.object({
  /** Last revision that clients may have seen. */
  revision: z.int().min(0),
  /** Length and CRC-32 of the part of the log that has been synced. */
  bytes: z.int().min(0),
  checksum: z.int().min(0),
});

export type Watermark = z.infer<typeof schema>;

/** Every watermark is padded to this length, so that an update overwrites one
 *  disk sector and never resizes the file. */
const JSON_LENGTH = 118;

export function watermarkPath(logPath: string): string {
  return `${logPath}.watermark`;
}

/** Returns a watermark without a length or checksum, so that any log that
 *  reaches `revision` passes the integrity check at startup. */
export function revisionOnly(revision: number): Watermark {
  return { revision, bytes: 0, checksum: 0 };
}

/** Tells whether a log starts with the bytes that the watermark describes. */
export function isCovered(log: Buffer, watermark: Watermark): boolean {
  const { bytes, checksum } = watermark;
  return log.length >= bytes && crc32(log.subarray(0, bytes)) === checksum;
}

export function readWatermark(
  logPath: string,
): Watermark | 'missing' | 'damaged' {
  const bytes = readIfThere(watermarkPath(logPath));
  if (bytes === undefined) return 'missing';
  return schema.safeParse(new Lines(bytes).next()).data ?? 'damaged';
}

/** Replaces the file atomically, and syncs it. */
export function saveWatermark(logPath: string, watermark: Watermark): void {
  replaceFile(watermarkPath(logPath), [encoded(watermark)]);
}

/** Overwrites the watermark without syncing it, because a sync would double the
 *  cost of a write. The update survives `kill -9`. A power failure can leave an
 *  earlier value, which is safe because the log is always synced first. */
export function advanceWatermark(logPath: string, watermark: Watermark): void {
  fs.writeFileSync(watermarkPath(logPath), encoded(watermark), { flag: 'r+' });
}

function encoded(watermark: Watermark): Buffer {
  return checksummed(JSON.stringify(watermark).padEnd(JSON_LENGTH));
}
