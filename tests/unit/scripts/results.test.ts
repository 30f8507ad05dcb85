// Tests how test results from Node and Playwright are collected and summarized.

import { after, before, test } from 'node:test';
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import {
  mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { ROOT } from '../../../scripts/say.mjs';
import { failureLines, finalLines } from '../../../scripts/test/report.ts';
import {
  browserResult, failedBy, NOTHING, reportedResult,
} from '../../../scripts/test/results.ts';

const REPORTER = join(ROOT, 'tests', 'reporter.mjs');
const BATCH = join(ROOT, 'tests', 'batch.mjs');
const PLAYWRIGHT = join(ROOT, 'node_modules', '@playwright', 'test', 'cli.js');

const NODE_TESTS = `import { describe, test } from 'node:test';
test('one is one', () => {});
describe('sums', () => {
  test('add up', () => { throw new Error('\\n3 is not 4\\nin no way'); });
});
test('is short', () => { throw new Error('long '.repeat(99)); });
test('comes later', { todo: true }, () => { throw new Error('not yet'); });
`;
const BROWSER_TESTS = `import { expect, test } from '@playwright/test';
test('one is one', () => {});
test.describe('sums', () => {
  test('add up', () => { expect(3, 'three is four').toBe(4); });
});
`;

let folder = '';

before(() => {
  folder = realpathSync(mkdtempSync(join(tmpdir(), 'clusterwright-results-')));
});
after(() => rmSync(folder, { recursive: true }));

/** Runs Node in the temporary folder, where the tool under test writes its
 *  report. */
function run(args: readonly string[], env: NodeJS.ProcessEnv) {
  // Unset NODE_TEST_CONTEXT, because Node refuses to run tests from inside
  // another test.
  const { status, stdout, stderr } = spawnSync(process.execPath, args, {
    cwd: folder,
    env: { ...process.env, NODE_TEST_CONTEXT: undefined, ...env },
  });
  return { code: status ?? 1, output: `${stdout}${stderr}` };
}

let batches = 0;

/** Writes the test files (name to source) and runs them in one process. */
function runBatch(files: Record<string, string>, env = {}) {
  for (const [name, text] of Object.entries(files)) {
    writeFileSync(join(folder, name), text);
  }
  const report = join(folder, `batch-${batches += 1}.json`);
  const exit = run(
    [`--test-reporter=${REPORTER}`, BATCH, ...Object.keys(files)],
    { CLUSTERWRIGHT_REPORT: report, ...env });
  const result = reportedResult(exit, report);
  return { ...result, lines: failureLines([{ ...result, title: 'Node' }]) };
}

test('names the tests that failed in Node, and times each file', () => {
  const { passed, failed, skipped, lines, timings } = runBatch({
    'torn.test.mjs': 'const torn = {', 'sums.test.mjs': NODE_TESTS,
  });
  assert.deepEqual([passed, failed, skipped], [1, 3, 1]);
  const [torn, added, long] = lines;
  assert.match(torn, /^torn\.test\.mjs: Unexpected end of input/);
  assert.equal(added, 'sums.test.mjs:4: add up: 3 is not 4');
  assert.match(long, /^sums\.test\.mjs:6: is short: (long ){23}long…$/);
  assert.deepEqual(timings.map(({ name }) => name),
    ['torn.test.mjs', 'sums.test.mjs']);
});

test('a file finishes, with its hooks, before the next one loads', () => {
  const file = (name: string) => `
import { after, beforeEach, test } from 'node:test';
const log = (step) => console.log('step ${name}', step);
log('loads');
await new Promise((done) => setImmediate(done));
beforeEach(() => log('prepares'));
after(async () => { await new Promise(setImmediate); log('cleans up'); });
test('runs', () => log('runs'));`;
  const { output, passed } = runBatch({
    'a.test.mjs': file('a'), 'b.test.mjs': file('b'),
  });
  assert.equal(passed, 2);
  assert.deepEqual(output.match(/(?<=^step ).*/gm), ['a', 'b'].flatMap((name) =>
    ['loads', 'prepares', 'runs', 'cleans up'].map((it) => `${name} ${it}`)));
});

/** Runs a file with one passing test and `hook` as its cleanup, and returns the
 *  failure lines. */
function failuresAfter(hook: string): string[] {
  return runBatch({
    'end.test.mjs': `import { after, test } from 'node:test';
test('passes', () => {});
after(() => { ${hook} });`,
  }, { CLUSTERWRIGHT_PATIENCE_MS: '1000' }).lines;
}

test('a file may take longer to clean up than it may linger', () => {
  assert.deepEqual(failuresAfter(
    'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1500);'), []);
});

test('names why a file failed whose tests have passed', () => {
  for (const [hook, why] of [
    ['setInterval(() => {}, 1e6);', /code 1.* is kept alive by .*Timeout/],
    ['setTimeout(() => { throw new Error(); });', / asynchronous/],
    ['throw new Error("no cleanup");', /^end\.test\.mjs: no cleanup$/],
    ['process.kill(process.pid, 9);', /^end\.test\.mjs: exited early/],
    ['process.exit(0);', /^end\.test\.mjs: exited early with code 0/],
  ] as const) {
    assert.match(failuresAfter(hook).join('\n'), why);
  }
});

test('names the tests that failed in the browser', () => {
  symlinkSync(join(ROOT, 'node_modules'), join(folder, 'node_modules'));
  writeFileSync(join(folder, 'sums.spec.mjs'), BROWSER_TESTS);
  const report = join(folder, 'playwright.json');
  const exit = run([PLAYWRIGHT, 'test', 'sums.spec', '--reporter=json'], {
    PLAYWRIGHT_JSON_OUTPUT_NAME: report, FORCE_COLOR: '1',
  });
  const result = browserResult(exit, report);
  assert.deepEqual([result.passed, result.failed], [1, 1]);
  const place = `${relative(ROOT, join(folder, 'sums.spec.mjs'))}:4`;
  assert.deepEqual(failureLines([{ ...result, title: 'Pages' }]), [
    `${place}: add up: Error: three is four`,
  ]);
});

test('names a job that has no failed test to show', () => {
  const crash = { code: 1, output: 'RangeError: too deep\n' };
  assert.deepEqual(failureLines([
    { ...NOTHING, title: 'build' },
    { ...NOTHING, failed: 1, title: 'lint' },
    { ...failedBy({ error: 'none starts' }), title: 'browser' },
    { ...reportedResult(crash, join(folder, 'none.json')), title: 'tests' },
  ]), [
    'lint', 'browser: none starts',
    'tests: exited early with code 1: RangeError: too deep',
  ]);
});

test('the end lists the ten slowest items and counts what was left out', () => {
  const timings = Array.from({ length: 12 },
    (_, index) => ({ name: `file-${index}`, ms: index * 1000 }));
  const lines = finalLines([
    { ...NOTHING, passed: 5, phase: 'node', title: 'unit', ms: 66e3, timings },
    { ...NOTHING, phase: 'lint', title: 'lint it', ms: 9500 },
  ], [{ name: 'the browser', reason: 'not reached' }], [])
    .map((line) => line.trim());
  assert.ok(lines.includes('66.0 s  node'));
  const slowest = lines.slice(lines.indexOf('Slowest items') + 1);
  assert.deepEqual(slowest.slice(0, 3),
    ['11.0 s  file-11', '10.0 s  file-10', '9.5 s  lint it']);
  assert.equal(slowest.indexOf(''), 10);
  assert.deepEqual(lines.slice(-4),
    ['not reached:', 'the browser', '', '5 passed, 0 failed, 1 skipped']);
});
