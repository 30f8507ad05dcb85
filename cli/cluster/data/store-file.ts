// Keeps what the store commits in a file of the real disk, and writes that file
// anew when most of it is the past.

import fs from 'node:fs';
import { dirname } from 'node:path';
import { crc32 } from 'node:zlib';
import type { Change } from '../../../engine/entry/serving.ts';
import { inFolder, replaceFile, writeAll } from './files.ts';
import { loadLog } from './load-log.ts';
import type { LoadedLog, LoadOptions } from './load-log.ts';
import { lineOf, linesOf } from './records.ts';
import type { Commit, Saved } from './records.ts';
import { advanceWatermark, revisionOnly, saveWatermark } from './watermark.ts';
import type { Watermark } from './watermark.ts';

/** Bytes of commits that a file may have besides as many as its keys had. */
const SLACK_BYTES = 16 * 1024 * 1024;

export interface OpenOptions extends LoadOptions {
  readonly slackBytes?: number | undefined;
}

/** Methods throw a UsageError if the disk refuses. The end of the file is
 *  unknown then, so that nothing but `close` may follow. */
export class StoreFile {
  readonly #path: string;
  readonly #slackBytes: number;
  #fd: number;
  /** Commits that the file lacks yet, oldest first. */
  #waiting: (readonly Change[])[] = [];
  #revision: number;
  /** Sizes of the file: when it was made, now, and at its last sync. */
  #base: number;
  #length: number;
  #durable: number;
  /** CRC-32 of the whole file. */
  #checksum: number;

  /** Makes the file if there never was one. `saved` is undefined if nothing was
   *  ever committed to it. Throws a UsageError if confirmed writes are gone. */
  static open(
    path: string,
    { slackBytes = SLACK_BYTES, ...options }: OpenOptions = {},
  ): { file: StoreFile; saved: Saved | undefined } {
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
    // Clients are about to read what a killed process left in the page cache.
    fs.fdatasyncSync(this.#fd);
    saveWatermark(path, this.#watermark());
  }

  /** Takes the changes of one revision. */
  note(changes: readonly Change[]): void {
    this.#waiting.push(changes);
  }

  /** Hands the system all commits, so that they outlive this process. `at` is
   *  the cluster's date; `present` gives all that the store holds. */
  write(at: number, present: () => Omit<Saved, 'at'>): void {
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

  /** Makes what was written outlive the machine's power. */
  sync(): void {
    if (this.#durable === this.#length) return;
    this.#onDisk(() => {
      fs.fdatasyncSync(this.#fd);
      advanceWatermark(this.#path, this.#watermark());
    });
    this.#durable = this.#length;
  }

  /** Adds a line without changes, which has the last date and vouches for all
   *  lines before it. */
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

  #replace(saved: Saved): void {
    // A crash can leave either log, so the watermark must accept both.
    this.sync();
    saveWatermark(this.#path, revisionOnly(this.#revision));
    // Windows replaces no file that is open.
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
