// Tests that kubectl explains when a real Kubernetes kind is not simulated.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { RESOURCES } from '@clusterwright/engine';
import { notServedKind, notServedWord }
  from '../../../engine/kubectl/unsupported-kinds.ts';
import { Shell } from './run.ts';

const RECORDED = new URL('../../../recordings/kubectl/api-resources.txt',
  import.meta.url);

test('each kind of a real cluster is served, or said not to be', () => {
  const [, output = ''] = readFileSync(RECORDED, 'utf8').split('\n$ ')[0]!
    .split(/^.*NAME.*\n/m);
  const served = new Set(RESOURCES.map(({ group, kind }) =>
    `${group} ${kind}`));
  for (const line of output.trim().split('\n')) {
    const words = line.split(/ +/);
    const [kind = '', , place = ''] = words.toReversed();
    const [group = ''] = place.includes('/') ? place.split('/') : [];
    if (served.has(`${group} ${kind}`) || kind === 'Binding') continue;
    assert.match(notServedKind(group, kind) ?? '', new RegExp(kind), line);
    assert.match(notServedWord(words[0]!) ?? '', new RegExp(kind), line);
  }
});

test('whoever asks for such a kind need not look for a definition', () => {
  const shell = new Shell();
  const why = 'this cluster has no CertificateSigningRequest: kubectl '
    + 'api-resources lists what it has';
  assert.equal(shell.say('get csr'),
    `error: the server doesn't have a resource type "csr": ${why}`);
  const request = 'apiVersion: certificates.k8s.io/v1\n'
    + 'kind: CertificateSigningRequest\nmetadata: {name: web}\n';
  assert.equal(shell.say('apply -f -', request),
    'error: resource mapping not found for name: "web" namespace: "" from '
      + '"STDIN": no matches for kind "CertificateSigningRequest" in version '
      + `"certificates.k8s.io/v1"\n${why}`);
  assert.match(shell.say('apply -f -',
    'apiVersion: a.b/v1\nkind: C\nmetadata: {name: d}\n'),
  /ensure CRDs are installed first$/);
});
