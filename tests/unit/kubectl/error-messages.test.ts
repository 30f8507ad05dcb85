// Tests assorted error and deprecation messages against kubectl 1.36.2.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Shell } from './run.ts';

const shell = new Shell();
shell.run('create deployment web --image=nginx');

for (const [line, said] of [
  ['describe ingressclass', 'No resources found in default namespace.'],
  ['rollout history deploy/web --revision=9',
    'error: unable to find the specified revision'],
  ['create secret tls t --cert=nosuch.crt --key=nosuch.key',
    'error: Cannot read file nosuch.crt, open nosuch.crt: no such file or '
      + 'directory'],
  ['delete cm a --cascade=false --ignore-not-found',
    'warning: --cascade=false is deprecated (boolean value) and can be '
      + 'replaced with --cascade=orphan.'],
  ['delete cm a --cascade --ignore-not-found', ''],
  ['create ns a --dry-run', 'namespace/a created (dry run)\n'
    + 'W0101 00:00:00.000000       1 helpers.go:719] --dry-run is deprecated '
    + 'and can be replaced with --dry-run=client.'],
  ['create ns a --dry-run=true -o name', 'namespace/a\n'
    + 'W0101 00:00:00.000000       1 helpers.go:719] --dry-run=true is '
    + 'deprecated (boolean value) and can be replaced with --dry-run=client.'],
] as const) {
  test(`kubectl ${line}`, () => {
    assert.equal(shell.say(line), said);
  });
}
