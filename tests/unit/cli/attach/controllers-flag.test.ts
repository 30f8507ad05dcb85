// Tests parsing and editing kube-controller-manager's --controllers flag.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { controllerName, controllersWithout, runsController }
  from '../../../../cli/attach/controllers-flag.ts';

const SLOT = 'node-lifecycle-controller';
const EVICTION = 'taint-eviction-controller';

test('the flag is read in both forms, and several of them as one', () => {
  const cases: [string[], boolean][] = [
    [['--controllers', `*,-${SLOT}`], false],
    [['--controllers', '*'], true],
    [['--controllers=*', `--controllers=-${SLOT}`], false],
    [['--controllers=*', '--controllers', '-nodelifecycle'], false],
    [['--controllers=job-controller', '--leader-elect'], false],
  ];
  for (const [args, expected] of cases) {
    assert.equal(runsController(args, SLOT), expected, args.join(' '));
  }
});

test('of a name and its opposite the first counts', () => {
  assert.ok(runsController([`--controllers=${SLOT},-${SLOT}`], SLOT));
  assert.ok(!runsController([`--controllers=-${SLOT},*,${SLOT}`], SLOT));
});

test('a controller has the name that its version knows', () => {
  const cases = [
    ['v1.27.3', 'nodelifecycle', undefined], ['v1.28.0', SLOT, undefined],
    ['v1.29.1+k3s1', SLOT, EVICTION], ['v1.36.2', SLOT, EVICTION],
    [undefined, SLOT, EVICTION],
  ] as const;
  for (const [version, lifecycle, eviction] of cases) {
    assert.equal(controllerName(SLOT, version), lifecycle, version);
    assert.equal(controllerName(EVICTION, version), eviction, version);
  }
  assert.equal(controllerName('deployment-controller', 'v1.27.3'),
    'deployment');
});

test('the advice adds to what a cluster has', () => {
  const without = (list?: string): string =>
    controllersWithout(list, SLOT, SLOT);
  assert.equal(without(), `*,-${SLOT}`);
  assert.equal(without('*,bootstrapsigner,tokencleaner'),
    `*,bootstrapsigner,tokencleaner,-${SLOT}`);
  // The entry that enables the controller must be removed, because the first
  // mention of a controller wins.
  assert.equal(without(`*,nodelifecycle`), `*,-${SLOT}`);
});
