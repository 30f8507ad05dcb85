// What outlives the machine's end: its changes, written back a little later.
// Upstream: the kernel's page cache and ext4's journal. Different: what
// containers have outside of their volumes is left out, because no container
// lives as long; so are logs.

import type { Disk } from '../../../machinery/contract/disk.ts';
import type { Millis } from '../../../machinery/api/meta.ts';
import { isWithin } from './paths.ts';

export type Change =
  | {
    readonly write: string;
    readonly text: string;
    readonly isAppended: boolean;
    readonly at: string;
  }
  | { readonly directory: string }
  | { readonly removed: string }
  | { readonly renamed: string; readonly to: string }
  | { readonly link: string; readonly target: string };

const FILE = 'files';
/** The kernel writes changes to the disk after so long. */
const WRITE_BACK_MS: Millis = 5_000;
/** More changes than this, and than four times what they come to, are written
 *  anew as what they come to. */
const CHANGES_MAX = 500;
const PASSING = ['/run', '/var/log/containers', '/var/log/pods'];

export function isPassing(path: string): boolean {
  return PASSING.some((folder) => isWithin(path, folder));
}

export class Durable {
  readonly #disk: Disk;
  #length: number;
  #most = CHANGES_MAX;

  constructor(disk: Disk) {
    this.#disk = disk;
    this.#length = disk.read(FILE).length;
  }

  changes(): readonly Change[] {
    return this.#disk.read(FILE) as readonly Change[];
  }

  /** `whole` gives what all changes have come to. */
  note(path: string, change: Change, whole: () => readonly Change[]): void {
    if (isPassing(path)) return;
    this.#disk.append(FILE, change, WRITE_BACK_MS);
    this.#length += 1;
    if (this.#length <= this.#most) return;
    const all = whole();
    this.#length = all.length;
    this.#most = Math.max(CHANGES_MAX, 4 * all.length);
    void this.#disk.replace(FILE, all);
  }
}
