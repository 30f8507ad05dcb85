// Persists the store's commits in an append-only file on disk, and compacts the
// file when most of it is obsolete.

import fs from 'node:fs';
import { dirname } from 'node:path';
import { crc32 } from 'node:zlib';
import type { Change } from '../../../engine/entry/served-cluster.ts';
import { inFolder, replaceFile, writeAll } from './atomic-files.ts';
import { loadLog } from './load-log.ts';
import type { LoadedLog, LoadOptions } from './load-log.ts';
import { lineOf, linesOf } from './log-format.ts';
import type { Commit, Snapshot } from './log-format.ts';
import { advanceWatermark, revisionOnly, saveWatermark } from './watermark.ts';
import type { Watermark } from './watermark.ts';

/** The log is compacted when it grows beyond twice the size of its snapshot
 *  plus this many bytes. */
const SLACK_BYTES = 16 * 1024 * 1024;

export interface OpenOptions extends LoadOptions {
  readonly slackBytes?: number | undefined;
}

/** The open log file. Methods throw a UsageError on a disk error. After such an
 *  error, the end of the file is unknown and only `close` may be called. */
export class StoreFile {
  readonly #path: string;
  readonly #slackBytes: number;
  #fd: number;
  /** Commits not yet written to the file, oldest first. */
  #waiting: (readonly Change[])[] = [];
  #revision: number;
  /** The file's size in bytes at three points: after the snapshot was written,
   *  now, and at the last sync. */
  #base: number;
  #length: number;
  #durable: number;
  /** CRC-32 of the whole file. */
  #checksum: number;

  /** Opens the log, creating it on the first start. `saved` is undefined if it
   *  has no commits. Throws a UsageError if confirmed writes are missing. */
  static open(
    path: string,
    { slackBytes = SLACK_BYTES, ...options }: OpenOptions = {},
  ): { file: StoreFile; saved: Snapshot | undefined } {
    return inFolder(dirname(path), () => {
      const log = loadLog(path, options);
      const { saved } = log;
      const file = new StoreFile(path, slackBytes, log);
      return { file, saved: saved.revision === 0 ? undefined : saved };
    });
  }

  private constructor(
    path: string,
    slackBytes: number,
    { saved, base, length, checksum }: LoadedLog,
  ) {
    this.#path = path;
    this.#slackBytes = slackBytes;
    this.#revision = saved.revision;
    this.#base = base;
    this.#length = length;
    this.#durable = length;
    this.#checksum = checksum;
    this.#fd = fs.openSync(path, 'a');
    // A killed process may have left unsynced data in the page cache. Sync it
    // before clients can read it.
    fs.fdatasyncSync(this.#fd);
    saveWatermark(path, this.#watermark());
  }

  /** Queues the changes of one revision for the next `write`. */
  note(changes: readonly Change[]): void {
    this.#waiting.push(changes);
  }

  /** Writes the queued commits without syncing, so that they survive a process
   *  crash. `at` is the cluster's clock, and `present` returns a snapshot of
   *  the store for compaction. */
  write(at: number, present: () => Omit<Snapshot, 'at'>): void {
    if (this.#waiting.length === 0) return;
    const commits = this.#waiting.splice(0);
    if (this.#length > 2 * this.#base + this.#slackBytes) {
      return this.#onDisk(() => this.#replace({ ...present(), at }));
    }
    this.#revision = commits.at(-1)![0]!.revision;
    this.#append(commits.map((changes) => ({
      revision: changes[0]!.revision, at, durable: this.#durable,
      put: changes.flatMap(({ now }) => now ?? []),
      deleted: changes.filter(({ now }) => !now).map(({ key }) => key),
    })));
  }

  /** Syncs the written commits to disk, so that they survive a power loss. */
  sync(): void {
    if (this.#durable === this.#length) return;
    this.#onDisk(() => {
      fs.fdatasyncSync(this.#fd);
      advanceWatermark(this.#path, this.#watermark());
    });
    this.#durable = this.#length;
  }

  /** Appends an empty commit that records the cluster's clock and marks all
   *  earlier lines as durable. */
  seal(at: number): void {
    this.sync();
    this.#append([{
      revision: this.#revision, at, durable: this.#durable, put: [],
      deleted: [],
    }]);
    this.sync();
    this.#onDisk(() => saveWatermark(this.#path, this.#watermark()));
  }

  close(): void {
    if (this.#fd >= 0) fs.closeSync(this.#fd);
    this.#fd = -1;
  }

  #append(commits: readonly Commit[]): void {
    const bytes = Buffer.concat(commits.map(lineOf));
    this.#onDisk(() => writeAll(this.#fd, bytes));
    this.#length += bytes.length;
    this.#checksum = crc32(bytes, this.#checksum);
  }

  #replace(saved: Snapshot): void {
    // If the process crashes during compaction, either the old or the compacted
    // log may be on disk. Save a watermark (the log's integrity record) that
    // matches both.
    this.sync();
    saveWatermark(this.#path, revisionOnly(this.#revision));
    // Windows cannot replace a file that is open.
    this.close();
    this.#checksum = 0;
    replaceFile(this.#path, this.#summed(linesOf(saved)));
    this.#revision = saved.revision;
    this.#fd = fs.openSync(this.#path, 'a');
    this.#base = fs.fstatSync(this.#fd).size;
    this.#length = this.#base;
    this.#durable = this.#base;
    saveWatermark(this.#path, this.#watermark());
  }

  *#summed(lines: Iterable<Buffer>): Generator<Buffer> {
    for (const line of lines) {
      this.#checksum = crc32(line, this.#checksum);
      yield line;
    }
  }

  #watermark(): Watermark {
    return {
      revision: this.#revision, bytes: this.#length, checksum: this.#checksum,
    };
  }

  #onDisk(work: () => void): void {
    inFolder(dirname(this.#path), work);
  }
}
