// The archives in zip64/ each hold a.ts and b.ts, and come from real tools:
//   zip-fz.zip        `zip -fz`, Info-ZIP 3.0
//   python-local.zip  Python's zipfile, with force_zip64=True
//   python-all.zip    the same with ZIP64_LIMIT = 0, which also moves the sizes
//                     and offsets of the central directory to Zip64 fields

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { ZipError, zipFolder } from '../../../../cli/grade/zip.ts';
import { zipOf } from '../../../../kits/gradescope/zip.mjs';

const FILES = [
  ['a.ts', 100, 'export const a = 1;\n'.repeat(5)],
  ['b.ts', 100, 'export const b = 2;\n'.repeat(5)],
];

function archive(name: string): Buffer {
  return readFileSync(new URL(`zip64/${name}.zip`, import.meta.url));
}

function contentOf(zip: Buffer) {
  return [...zipFolder(zip).files].map(([name, file]) =>
    [name, file.bytes, Buffer.from(file.read()).toString()]);
}

test('small Zip64 archives are read', () => {
  for (const name of ['zip-fz', 'python-local', 'python-all']) {
    assert.deepEqual(contentOf(archive(name)), FILES, name);
  }
});

test('the number of files may be in the Zip64 record alone', () => {
  const zip = archive('python-all');
  const end = zip.lastIndexOf('PK\x05\x06');
  assert.deepEqual(contentOf(zip.fill(0xff, end + 4, end + 20)), FILES);
});

test('a count that has overflowed hides no file', () => {
  const zip = zipOf([{ path: 'a', data: 'A' }, { path: 'b', data: 'B' }]);
  zip.writeUInt16LE(1, zip.length - 12);
  assert.deepEqual(contentOf(zip), [['a', 1, 'A'], ['b', 1, 'B']]);
});

test('the last part of a split archive is named as such', () => {
  const zip = zipOf([{ path: 'a', data: 'A' }]);
  zip.writeUInt16LE(2, zip.length - 18);
  assert.throws(() => zipFolder(zip), /is one part of a split zip/);
});

test('any changed byte gives a ZipError or intact files', () => {
  const { length } = archive('python-all');
  for (let at = 0; at < length; at += 1) {
    const zip = archive('python-all');
    zip[at]! ^= 0xff;
    try {
      for (const [, , text] of contentOf(zip)) {
        assert.ok(FILES.some((file) => file[2] === text));
      }
    } catch (error) {
      assert.ok(error instanceof ZipError, `byte ${at}: ${String(error)}`);
    }
  }
});
