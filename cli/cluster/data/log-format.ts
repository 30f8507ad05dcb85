// The format of store.log: JSON lines, each prefixed with its CRC-32. A header
// and one line per key form a snapshot of the store, and each later line is one
// commit.

import { crc32 } from 'node:zlib';
import type { KeyValue, Revision }
  from '../../../engine/entry/served-cluster.ts';
import { UsageError } from '../../terminal/arguments.ts';

/** The format version of the whole data folder. */
export const VERSION = 1;

export interface Commit {
  readonly revision: Revision;
  /** The cluster's clock, as Unix time in milliseconds. */
  readonly at: number;
  /** How many bytes of the file had been synced when this line was written. */
  readonly durable: number;
  readonly put: readonly KeyValue[];
  readonly deleted: readonly string[];
}

export interface Head {
  readonly version: number;
  readonly revision: Revision;
  readonly at: number;
  /** The number of snapshot lines that follow, one per key. */
  readonly keys: number;
}

/** A snapshot of the store at one revision. */
export interface Snapshot {
  readonly revision: Revision;
  /** The cluster's clock at that revision, as Unix time in milliseconds. */
  readonly at: number;
  readonly keys: readonly KeyValue[];
}

export interface ParsedLog {
  readonly saved: Snapshot;
  /** The size in bytes of the header and the snapshot. */
  readonly base: number;
  /** The offset in bytes of the end of the last complete commit. */
  readonly length: number;
}

/** An error that says which data cannot be read. The caller adds advice for the
 *  user. */
export class Damage extends Error {
  override readonly name = 'Damage';
}

const SUM_LENGTH = 8;
const NEWLINE = 0x0a;

export function lineOf(record: Head | KeyValue | Commit): Buffer {
  return checksummed(JSON.stringify(record));
}

export function checksummed(json: string): Buffer {
  return Buffer.from(`${sumOf(json)} ${json}\n`);
}

export function* linesOf({ revision, at, keys }: Snapshot): Generator<Buffer> {
  yield lineOf({ version: VERSION, revision, at, keys: keys.length });
  for (const each of keys) yield lineOf(each);
}

/** Throws a UsageError if the format version is newer than this release. */
export function checkVersion(version: number, folder: string): void {
  if (version <= VERSION) return;
  throw new UsageError(`${folder} was written by a newer Clusterwright, in `
    + `format ${version}, and this one reads up to ${VERSION}: update it, or `
    + 'choose another --data');
}

/** Reads a log up to its last intact commit. Throws Damage if the log itself
 *  shows that synced data is unreadable or missing. Detecting a truncated log
 *  requires the separate watermark file. */
export function readRecords(bytes: Buffer, path: string): ParsedLog {
  const lines = new Lines(bytes);
  const damaged = (at: number): Damage =>
    new Damage(`${path} is damaged at byte ${at}`);
  const whole = <T>(): T => {
    const { at } = lines;
    const record = lines.next<T>();
    if (record === undefined) throw damaged(at);
    return record;
  };
  const head = whole<Head>();
  if (head.version === undefined) throw damaged(0);
  checkVersion(head.version, path);
  const keys = new Map<string, KeyValue>();
  for (let i = 0; i < head.keys; i += 1) {
    const { at } = lines;
    const each = whole<KeyValue>();
    if (each.key === undefined || keys.has(each.key)) throw damaged(at);
    keys.set(each.key, each);
  }
  const base = lines.at;
  let length = base;
  let last: Head | Commit = head;
  for (let next = lines.next<Commit>(); next; next = lines.next<Commit>()) {
    if (!follows(next, last.revision, length)) {
      throw new Damage(`${path} has missing or misplaced records before byte ${
        lines.at}`);
    }
    applyCommit(keys, next);
    last = next;
    length = lines.at;
  }
  while (lines.at < bytes.length) {
    if ((lines.next<Commit>()?.durable ?? 0) > length) throw damaged(length);
  }
  const { revision, at } = last;
  return { saved: { revision, at, keys: [...keys.values()] }, base, length };
}

export function applyCommit(keys: Map<string, KeyValue>, commit: Commit): void {
  for (const each of commit.put) keys.set(each.key, each);
  for (const key of commit.deleted) keys.delete(key);
}

/** Tells whether the server could have written this commit at `offset`, right
 *  after revision `previous`. */
function follows(commit: Commit, previous: Revision, offset: number): boolean {
  const { revision, durable, put, deleted } = commit;
  if (durable === undefined || durable > offset) return false;
  const step = revision - previous;
  if (put.length + deleted.length === 0) return step === 0;
  // Revisions normally rise by one. After a server restart, which syncs the
  // whole log, one revision is skipped.
  return step === 1 || (step === 2 && durable === offset);
}

export class Lines {
  /** Offset of the next line. */
  at = 0;
  readonly #bytes: Buffer;

  constructor(bytes: Buffer) {
    this.#bytes = bytes;
  }

  /** Parses the next line and moves past it. Returns undefined at the end of
   *  the file, or if the line is incomplete or fails its checksum. */
  next<T>(): T | undefined {
    const start = this.at;
    const end = this.#bytes.indexOf(NEWLINE, start);
    this.at = end < 0 ? this.#bytes.length : end + 1;
    if (end <= start + SUM_LENGTH) return undefined;
    const sum = this.#bytes.toString('latin1', start, start + SUM_LENGTH + 1);
    const json = this.#bytes.subarray(start + SUM_LENGTH + 1, end);
    return sum === `${sumOf(json)} `
      ? JSON.parse(json.toString()) as T : undefined;
  }
}

function sumOf(json: string | Buffer): string {
  return crc32(json).toString(16).padStart(SUM_LENGTH, '0');
}
