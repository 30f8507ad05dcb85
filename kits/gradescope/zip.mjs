// Writes zip archives using only Node's built-in modules. The output is
// deterministic.
import { crc32, deflateRawSync } from 'node:zlib';

/** The general-purpose flag that marks file names as UTF-8. */
const FLAGS = 0x800;
const DEFLATED = 8;
const VERSION = 20;
/** Marks the archive as created on Unix, so that unzip honors file modes. */
const MADE_BY = (3 << 8) | VERSION;
/** January 1, 1980, the earliest date that the zip format can store. */
const DATE = (1 << 5) | 1;
const PLAIN_FILE = 0o100000;

/** Returns a zip of `files`, a list of { path, data, isProgram }, in order. */
export function zipOf(files) {
  const parts = [];
  const list = [];
  let at = 0;
  for (const { path, data, isProgram = false } of files) {
    const name = Buffer.from(path);
    const bytes = Buffer.from(data);
    const packed = deflateRawSync(bytes, { level: 9 });
    const head = Buffer.alloc(30);
    head.writeUInt32LE(0x04034b50, 0);
    const about = Buffer.alloc(26);
    [VERSION, FLAGS, DEFLATED, 0, DATE].forEach((value, i) =>
      about.writeUInt16LE(value, 2 * i));
    [crc32(bytes), packed.length, bytes.length].forEach((value, i) =>
      about.writeUInt32LE(value, 10 + 4 * i));
    about.writeUInt16LE(name.length, 22);
    about.copy(head, 4);
    const entry = Buffer.alloc(46);
    entry.writeUInt32LE(0x02014b50, 0);
    entry.writeUInt16LE(MADE_BY, 4);
    about.copy(entry, 6);
    const mode = PLAIN_FILE | (isProgram ? 0o755 : 0o644);
    entry.writeUInt32LE((mode << 16) >>> 0, 38);
    entry.writeUInt32LE(at, 42);
    parts.push(head, name, packed);
    list.push(entry, name);
    at += head.length + name.length + packed.length;
  }
  const end = Buffer.alloc(22);
  end.writeUInt32LE(0x06054b50, 0);
  end.writeUInt16LE(files.length, 8);
  end.writeUInt16LE(files.length, 10);
  end.writeUInt32LE(Buffer.concat(list).length, 12);
  end.writeUInt32LE(at, 16);
  return Buffer.concat([...parts, ...list, end]);
}
