// Tests Base64 encoding and decoding.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import fc from 'fast-check';
import { fromBase64, toBase64 }
  from '../../../../engine/machinery/api/base64.ts';
import '../../../harness/fast-check-seed.ts';

test('reads base64', () => {
  assert.equal(fromBase64('aGVsbG8='), 'hello');
  assert.equal(fromBase64('w6TDtsO8'), 'äöü');
  assert.equal(fromBase64(''), '');
});

test('writes Base64 as Node does, and reads it back', () => {
  fc.assert(fc.property(fc.string({ unit: 'binary' }), (text) => {
    const whole = text.replace(/\p{Surrogate}/gu, '\ufffd');
    assert.equal(toBase64(text), Buffer.from(whole).toString('base64'));
    assert.equal(fromBase64(toBase64(text)), whole);
  }));
});
