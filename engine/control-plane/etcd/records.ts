// Records of etcd's files, each under a checksum, and what becomes of one that
// is damaged. Upstream: etcd server/storage/wal (encoder.go, decoder.go,
// repair.go). Same CRC-32C and the same two verdicts; different: a sum covers
// its own record alone, and is worked out when the record becomes text.

import type { Disk } from '../../machinery/contract/disk.ts';

/** Record as its writer hands it to the disk. It stays a frozen value there,
 *  which nothing can damage, until a fault or a port makes text of it. */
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
  /** Says what was cut off, if the last record was torn. */
  readonly cut?: string;
}

/** Reads a file. Only its last record can be torn, and nobody was answered for
 *  that, so it is left out. Any other damage has hit what somebody was told:
 *  this throws then, because going on would lose it silently. */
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

/** Gives undefined for text that ends before its record does. */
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

/** Castagnoli's polynomial, with its bits reversed. */
const POLYNOMIAL = 0x82f63b78;
let table: Int32Array | undefined;

/** Gives the CRC-32C of a text. Units above 255 count as two bytes. */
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
