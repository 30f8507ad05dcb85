// A machine's disk as a component sees it: append-only files of records.
// It survives the component's crash and the machine's. Different from a real
// one: a record is any JSON value. One that is damaged reads back as its text.

import type { Call } from '../../kernel/call.ts';
import type { Millis } from '../../kernel/time.ts';

/** Size of a machine's disk unless its owner says another. */
export const DISK_SIZE = '264212084Ki';

export interface Disk {
  /** Records in order; empty for a file that was never written. Includes
   *  what is in the page cache. */
  read(file: string): readonly unknown[];
  /** Writes into the page cache. With `writeBackMs` the record is lost whole
   *  if the machine dies before it writes it back, so long after the first that
   *  waits. Else it may be kept, lost or torn until `sync` has settled. */
  append(file: string, record: unknown, writeBackMs?: Millis): void;
  /** Replaces the whole file, durably, or not at all. */
  replace(file: string, records: readonly unknown[]): Call<void>;
  /** Settles once all appended so far is durable. */
  sync(file: string): Call<void>;
}
