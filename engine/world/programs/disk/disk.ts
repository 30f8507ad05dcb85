// A machine's disk: one tree for what images bring, containers write, volumes
// hold and logs keep, with upstream's paths. Upstream: the file systems below
// /var/lib/kubelet, /var/lib/containerd and /var/log. Different: all text;
// times, owners and modes are ours, because those of memfs are the host's.

import type { Clock } from '../../../machinery/contract/component.ts';
import { wholeValue } from '../../../machinery/api/quantity.ts';
import { DISK_SIZE } from '../../../machinery/contract/disk.ts';
import type { Disk } from '../../../machinery/contract/disk.ts';
import { Durable, isPassing } from './durable.ts';
import type { Change } from './durable.ts';
import { newMemory } from './memory.ts';
import type { Entry, Memory } from './memory.ts';
import { normal, parentOf } from './paths.ts';

/** A path that could not be used, in libc's words. */
export class FileProblem extends Error {
  override readonly name = 'FileProblem';
}

export const NO_FILE = 'No such file or directory';
const WORDS: Readonly<Record<string, string>> = {
  EEXIST: 'File exists', EISDIR: 'Is a directory', ENOENT: NO_FILE,
  ENOTDIR: 'Not a directory', ENOTEMPTY: 'Directory not empty',
};

export interface FileStatus {
  readonly kind: 'file' | 'directory' | 'link';
  readonly bytes: number;
  /** Permissions: 0o644. */
  readonly mode: number;
  /** Time of the last write, by the machine's clock. */
  readonly at: string;
  readonly inode: number;
}

/** Bytes that the machine's system takes at most. Of a small disk it takes a
 *  twelfth. */
const SYSTEM_BYTES_MAX = 8_589_934_592;
const SYSTEM_SHARE = 1 / 12;

type Kept = Pick<FileStatus, 'mode' | 'at'>;

export class MachineDisk {
  readonly bytes: number;
  /** Whether a link was ever made: until then no path has to be followed. */
  hasLinks = false;
  readonly #memory: Memory = newMemory();
  readonly #clock: Pick<Clock, 'date'>;
  readonly #kept = new Map<number, Kept>();
  readonly #since: string;
  readonly #durable: Durable | undefined;
  #written: number;
  #isFull = false;

  /** With `records`, the disk starts with the files that outlived the last
   *  crash. `size` is as a Node gives it: '20Gi'. */
  constructor(
    clock: Pick<Clock, 'date'>,
    records?: Disk,
    size: string = DISK_SIZE,
  ) {
    this.bytes = wholeValue(size);
    this.#written = Math.min(
      SYSTEM_BYTES_MAX, Math.floor(this.bytes * SYSTEM_SHARE),
    );
    this.#clock = clock;
    this.#since = clock.date();
    const durable = records && new Durable(records);
    for (const change of durable?.changes() ?? []) this.#replay(change);
    this.#durable = durable;
  }

  get usedBytes(): number {
    return this.#isFull ? this.bytes : this.#written;
  }

  /** Makes every later write fail for lack of space, or ends that. */
  fill(isFull: boolean): void {
    this.#isFull = isFull;
  }

  /** The text of a file. It throws a FileProblem, as do all methods below. */
  read(path: string): string {
    return this.#ask(() => this.#memory.readFileSync(path, 'utf8') as string);
  }

  write(path: string, text: string, isAppended = false): void {
    if (text !== '' && this.usedBytes + bytesOf(text) > this.bytes) {
      throw new FileProblem('No space left on device');
    }
    this.place(path, text, isAppended);
    this.#note(path, { write: path, text, isAppended, at: this.#clock.date() });
  }

  /** Writes a file that exists from the start. It works on a full disk, too. */
  place(
    path: string,
    text: string,
    isAppended = false,
    at = this.#clock.date(),
  ): void {
    const before = this.find(path);
    if (before?.kind === 'directory') throw new FileProblem(WORDS['EISDIR']!);
    const bytes = bytesOf(text);
    this.#ask(() => (isAppended
      ? this.#memory.appendFileSync(path, text)
      : this.#memory.writeFileSync(path, text)));
    this.#written += isAppended ? bytes : bytes - (before?.bytes ?? 0);
    this.#keep(path, before?.mode ?? 0o644, at);
  }

  /** Puts a tree where nothing was. It is as old as the disk, so that no time
   *  has to be kept for what hardly anybody looks at. Parents come before what
   *  is in them. */
  unpack(
    root: string,
    directories: readonly string[],
    files: Readonly<Record<string, string>>,
  ): void {
    this.makeDirectory(root);
    for (const path of directories) {
      this.#memory.mkdirSync(root + path, { recursive: false });
    }
    for (const path of Object.keys(files)) {
      const text = files[path]!;
      this.#memory.writeFileSync(root + path, text);
      this.#written += bytesOf(text);
    }
  }

  /** Creates a directory and its missing parents. */
  makeDirectory(path: string): void {
    if (this.#memory.existsSync(path)) return;
    this.makeDirectory(parentOf(path));
    this.#ask(() => this.#memory.mkdirSync(path, { recursive: false }));
    this.#keep(path, 0o755);
    this.#note(path, { directory: path });
  }

  remove(path: string, isDeep = false): void {
    const found = this.status(path);
    if (found.kind === 'directory' && !isDeep && this.list(path).length > 0) {
      throw new FileProblem(WORDS['ENOTEMPTY']!);
    }
    this.#forget(path);
    // Removing a link leaves the file to which it leads.
    this.#ask(() => (found.kind === 'link' ? this.#memory.unlinkSync(path)
      : this.#memory.rmSync(path, { recursive: true })));
    this.#note(path, { removed: path });
  }

  rename(from: string, to: string): void {
    this.status(from);
    this.#ask(() => this.#memory.renameSync(from, to));
    this.#note(to, { renamed: from, to });
  }

  link(target: string, path: string, isSymbolic: boolean): void {
    if (!isSymbolic) {
      return this.#ask(() => this.#memory.linkSync(target, path));
    }
    this.#ask(() => this.#memory.symlinkSync(target, path));
    this.hasLinks = true;
    this.#keep(path, 0o777);
    this.#note(path, { link: path, target });
  }

  targetOf(path: string): string {
    return this.#ask(() => this.#memory.readlinkSync(path) as string);
  }

  /** The names in a directory, in order. */
  list(path: string): readonly string[] {
    return this.#ask(() =>
      [...this.#memory.readdirSync(path) as string[]].sort());
  }

  status(path: string): FileStatus {
    const found = this.find(path);
    if (found === undefined) throw new FileProblem(NO_FILE);
    return found;
  }

  find(path: string): FileStatus | undefined {
    let entry: Entry;
    try {
      entry = this.#memory.lstatSync(path);
    } catch {
      return undefined;
    }
    const inode = Number(entry.ino);
    const kind = entry.isDirectory() ? 'directory'
      : entry.isSymbolicLink() ? 'link' : 'file';
    const kept = this.#kept.get(inode)
      ?? { mode: kind === 'file' ? 0o644 : 0o755, at: this.#since };
    const bytes = kind === 'directory' ? 4_096
      : kind === 'link' ? this.targetOf(path).length : Number(entry.size);
    return { kind, bytes, inode, ...kept };
  }

  setMode(path: string, mode: number): void {
    const { inode, at } = this.status(path);
    this.#kept.set(inode, { mode, at });
  }

  #keep(path: string, mode: number, at = this.#clock.date()): void {
    const inode = Number(this.#memory.lstatSync(path).ino);
    this.#kept.set(inode, { mode, at });
  }

  /** Forgets the times and modes below a path, because memfs gives inode
   *  numbers to new files again. */
  #forget(path: string): void {
    const { kind, bytes, inode } = this.status(path);
    this.#kept.delete(inode);
    if (kind === 'file') this.#written -= bytes;
    if (kind !== 'directory') return;
    for (const name of this.list(path)) this.#forget(`${path}/${name}`);
  }

  // ---- over the machine's end ----

  #note(path: string, change: Change): void {
    this.#durable?.note(path, change, () => this.#whole('/'));
  }

  #whole(folder: string): readonly Change[] {
    return this.list(folder).flatMap((name): readonly Change[] => {
      const path = normal(`${folder}/${name}`);
      if (isPassing(path)) return [];
      const { kind, at } = this.status(path);
      if (kind === 'directory') {
        return [{ directory: path }, ...this.#whole(path)];
      }
      if (kind === 'link') return [{ link: path, target: this.targetOf(path) }];
      const text = this.read(path);
      return [{ write: path, text, isAppended: false, at }];
    });
  }

  #replay(change: Change): void {
    if ('directory' in change) return this.makeDirectory(change.directory);
    if ('write' in change) {
      const { write: path, text, isAppended, at } = change;
      this.makeDirectory(parentOf(path));
      return this.place(path, text, isAppended, at);
    }
    if ('link' in change) {
      this.makeDirectory(parentOf(change.link));
      return this.link(change.target, change.link, true);
    }
    // Volumes alone are recorded, so a path outside of them may be missing
    // here.
    const path = 'removed' in change ? change.removed : change.renamed;
    if (this.find(path) === undefined) return;
    if ('removed' in change) this.remove(path, true);
    else this.rename(path, change.to);
  }

  #ask<T>(run: () => T): T {
    try {
      return run();
    } catch (error) {
      const { code = '' } = error as { readonly code?: string };
      const words = WORDS[code];
      if (words === undefined) throw error;
      throw new FileProblem(words);
    }
  }
}

/** Length of a text in UTF-8. */
function bytesOf(text: string): number {
  let bytes = text.length;
  for (let i = 0; i < text.length; i += 1) {
    const code = text.charCodeAt(i);
    // Half of a pair counts two of the four.
    const isHalf = (code & 0xf800) === 0xd800;
    if (code > 0x7f) bytes += code > 0x7ff && !isHalf ? 2 : 1;
  }
  return bytes;
}
