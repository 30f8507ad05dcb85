// Checksummed records for etcd's files, and recovery from torn or corrupt
// records.
// Upstream: etcd server/storage/wal (encoder.go, decoder.go, repair.go). As in
// etcd, the checksum is CRC-32C, a torn last record is dropped, and any other
// damage is an error. Unlike in etcd, a checksum covers only its own record,
// and is computed when the record is serialized.

import type { Disk } from '../../machinery/contract/disk.ts';

/** A record to be written to the simulated disk. The disk keeps it as a frozen
 *  object, which cannot be corrupted. It is serialized only when an injected
 *  fault or a disk adapter needs its text. */
class Sealed {
  readonly data: unknown;

  constructor(data: unknown) {
    this.data = data;
  }

  toJSON(): Written {
    return { crc: checksum(JSON.stringify(this.data)), data: this.data };
  }
}

interface Written {
  readonly crc: number;
  readonly data: unknown;
}

export function seal(data: unknown): unknown {
  return new Sealed(data);
}

export interface Recovered {
  readonly records: readonly unknown[];
  /** A log message about the last record, if it was torn and dropped. */
  readonly cut?: string;
}

/** Reads a file's records. A torn (partly written) last record is dropped,
 *  because it was never acknowledged. Any other damage throws an error, so that
 *  acknowledged data is never lost silently. */
export function readRecords(disk: Disk, file: string): Recovered {
  const all = disk.read(file);
  const records: unknown[] = [];
  for (const record of all) {
    if (record instanceof Sealed) {
      records.push(record.data);
      continue;
    }
    const place = `record ${records.length + 1} of ${all.length} in ${file}`;
    const written = parsed(record);
    if (written === undefined && records.length === all.length - 1) {
      return { records, cut: `${place} was torn, and is cut off` };
    }
    if (written === undefined || !isIntact(written)) {
      throw new Error(`walpb: crc mismatch: ${place} is corrupt`);
    }
    records.push(written.data);
  }
  return { records };
}

/** Parses a serialized record. Returns undefined if it is truncated. */
function parsed(record: unknown): Written | undefined {
  if (typeof record !== 'string') return record as Written;
  try {
    return JSON.parse(record) as Written;
  } catch {
    return undefined;
  }
}

function isIntact({ crc, data }: Written): boolean {
  return data !== undefined && crc === checksum(JSON.stringify(data));
}

/** The Castagnoli polynomial in reversed bit order. */
const POLYNOMIAL = 0x82f63b78;
let table: Int32Array | undefined;

/** Returns the CRC-32C of a string. Code units above 255 count as two bytes. */
export function checksum(text: string): number {
  const steps = table ??= Int32Array.from({ length: 256 }, (_, byte) => {
    let sum = byte;
    for (let bit = 0; bit < 8; bit += 1) {
      sum = sum & 1 ? (sum >>> 1) ^ POLYNOMIAL : sum >>> 1;
    }
    return sum;
  });
  let sum = -1;
  for (let i = 0; i < text.length; i += 1) {
    const unit = text.charCodeAt(i);
    if (unit > 255) sum = steps[(sum ^ (unit >>> 8)) & 255]! ^ (sum >>> 8);
    sum = steps[(sum ^ unit) & 255]! ^ (sum >>> 8);
  }
  return ~sum >>> 0;
}
