// A disk without a file system: what was synced or written back survives
// everything, what was only appended survives a crash of the process. When the
// machine loses its power, a log keeps some of that, and the next record may be
// torn.

import type { LocalCapability } from '../kernel/instance.ts';
import { Pace } from '../kernel/latency.ts';
import type { Random } from '../kernel/random.ts';
import { microsOf } from '../kernel/time.ts';
import type { Micros } from '../kernel/time.ts';
import { fieldsOf, textOf } from './untrusted.ts';

interface File {
  records: unknown[];
  /** How many of them are durable. */
  synced: number;
  /** When all that are there by then will be; Infinity if nobody said. */
  writeBackAt: Micros;
  /** Syncs under way: how many records are durable from when on. */
  syncs: { readonly count: number; readonly at: Micros }[];
}

function fileOf(records: unknown[]): File {
  return { records, synced: records.length, writeBackAt: Infinity, syncs: [] };
}

function textOfRecord(record: unknown): string {
  return typeof record === 'string' ? record : JSON.stringify(record ?? null);
}

/** An fsync of a small write on a good disk: 0.4 ms to 1.2 ms. */
const SYNC_MICROS_MIN = 400;
const SYNC_MICROS_MAX = 1_200;

export class MemoryDisk implements LocalCapability {
  readonly #files = new Map<string, File>();
  readonly #pace: Pace;
  readonly #time: { readonly now: Micros };
  readonly #random: Random;
  /** Time that each sync takes longer than it should. */
  slowerBy: Micros = 0;

  constructor(random: Random, time: { readonly now: Micros }) {
    this.#pace = new Pace(random, (drawn) =>
      drawn.integer(SYNC_MICROS_MIN, SYNC_MICROS_MAX));
    this.#time = time;
    this.#random = random.fork('damage');
  }

  call(request: unknown): { value: unknown; after: Micros } {
    const { replace, records, sync } = fieldsOf(request);
    const replaced = textOf(replace);
    const synced = textOf(sync);
    const after = this.#pace.at(this.#time.now) + this.slowerBy;
    if (replaced !== undefined && Array.isArray(records)) {
      const fresh = [...records as unknown[]];
      this.#files.set(replaced, fileOf(fresh));
    } else if (synced !== undefined) {
      const file = this.#file(synced);
      this.#settle(file);
      const at = this.#time.now + after;
      file.syncs.push({ count: file.records.length, at });
    } else this.send(request);
    return { value: null, after };
  }

  send(request: unknown): void {
    const { append, record, writeBackMs } = fieldsOf(request);
    const name = textOf(append);
    if (name === undefined) return;
    const file = this.#file(name);
    if (typeof writeBackMs === 'number') {
      this.#settle(file);
      const at = this.#time.now + microsOf(writeBackMs);
      file.writeBackAt = Math.min(file.writeBackAt, at);
    }
    file.records.push(record);
  }

  /** The machine lost its power: the page cache is gone. */
  losePower(): void {
    for (const file of this.#files.values()) {
      this.#settle(file);
      const waiting = file.records.splice(file.synced);
      if (file.writeBackAt === Infinity && waiting.length > 0) {
        for (const record of this.#written(waiting)) file.records.push(record);
      }
      Object.assign(file, fileOf(file.records));
    }
  }

  /** Changes one digit in a record, which is counted from 1. Gives false if
   *  there is no such record. */
  corrupt(name: string, number: number): boolean {
    const { records } = this.#file(name);
    if (records[number - 1] === undefined) return false;
    const text = textOfRecord(records[number - 1]);
    const digits = [...text.matchAll(/[1-9]/g)];
    if (digits.length === 0) return false;
    const { index } = digits[this.#random.integer(0, digits.length - 1)]!;
    const other = Number(text[index]) % 9 + 1;
    records[number - 1] = text.slice(0, index) + other + text.slice(index + 1);
    return true;
  }

  /** All files, as a component is told them at its start. */
  contents(): Record<string, readonly unknown[]> {
    const contents: Record<string, readonly unknown[]> = {};
    for (const [name, { records }] of this.#files) {
      contents[name] = [...records];
    }
    return contents;
  }

  /** Gives what reaches the disk of the records that waited when the power
   *  went: the first few, and perhaps the beginning of the next. */
  #written(waiting: readonly unknown[]): readonly unknown[] {
    const whole = this.#random.integer(0, waiting.length);
    const kept = waiting.slice(0, whole);
    if (whole === waiting.length || this.#random.next() < 0.5) return kept;
    const text = textOfRecord(waiting[whole]);
    return [...kept, text.slice(0, this.#random.integer(0, text.length - 1))];
  }

  /** Notes what has become durable by now. Nobody but a fault could tell, so it
   *  needs no timer. */
  #settle(file: File): void {
    const { now } = this.#time;
    while (file.syncs.length > 0 && file.syncs[0]!.at <= now) {
      file.synced = Math.max(file.synced, file.syncs.shift()!.count);
    }
    if (file.writeBackAt > now) return;
    file.synced = file.records.length;
    file.writeBackAt = Infinity;
  }

  #file(name: string): File {
    let file = this.#files.get(name);
    if (file === undefined) {
      file = fileOf([]);
      this.#files.set(name, file);
    }
    return file;
  }
}
