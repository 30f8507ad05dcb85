// Tests extracting host names from X.509 certificates.

import '../../../harness/fast-check-seed.ts';
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import fc from 'fast-check';
import { namesIn } from '../../../../engine/addons/ingress/x509.ts';
import { CERTIFICATE } from './fixtures.ts';

function loopback(name: string): string {
  return readFileSync(
    new URL(`../../../harness/loopback/${name}.crt`, import.meta.url), 'utf8');
}

test('alternative names count, and without them the common name', () => {
  assert.deepEqual(namesIn(CERTIFICATE), ['foo.bar.com', '*.ferry.example']);
  assert.deepEqual(namesIn(loopback('server') + CERTIFICATE), ['localhost']);
  assert.deepEqual(namesIn(loopback('client')), ['learner']);
});

test('a certificate that is cut short has no names', () => {
  const [head, ...lines] = CERTIFICATE.trim().split('\n');
  const foot = lines.pop();
  const body = lines.join('');
  fc.assert(fc.property(fc.nat(body.length - 8), (length) => {
    assert.equal(namesIn(`${head}${body.slice(0, length)}${foot}`), undefined);
  }));
});
