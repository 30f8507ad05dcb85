// Tests the lossless encoding of arbitrary bytes as strings.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import fc from 'fast-check';
import { bytesOf, textOf, TextReader }
  from '../../../../../cli/cluster/wire/streams/byte-text.ts';

const PIECES = fc.array(fc.oneof(
  fc.uint8Array({ maxLength: 4 }),
  fc.constantFrom('é', '\uf780', '\uf7ff', '⛴', '😀', '\ufeff', '\ufffd')
    .map((text) => Buffer.from(text)),
));

test('any bytes come back from their text, wherever a stream cuts them', () => {
  fc.assert(fc.property(PIECES, fc.nat(), (pieces, cut) => {
    const bytes = Buffer.concat(pieces);
    const at = cut % (bytes.length + 1);
    const reader = new TextReader();
    const text = reader.read(bytes.subarray(0, at))
      + reader.read(bytes.subarray(at)) + reader.end();
    assert.equal(text, textOf(bytes));
    // Round-trip through UTF-8, because simulated disks store file contents
    // that way.
    assert.deepEqual(bytesOf(Buffer.from(text).toString()), bytes);
  }), { seed: 1, numRuns: 1_000 });
});

test('UTF-8 beside other bytes is read as what it says', () => {
  assert.equal(textOf(Buffer.from([0xff, ...Buffer.from('é😀')])), '\uf7ffé😀');
});
