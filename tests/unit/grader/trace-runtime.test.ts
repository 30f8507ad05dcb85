// Tests that tracing attributes each line to the right caller, even when async
// functions interleave.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { shown } from '../../../grader/sandbox/console.ts';
import { probe, probeIn, textOf }
  from '../../../grader/sandbox/trace-runtime.ts';
import { traced } from '../../../grader/sandbox/instrument-trace.ts';

const CODE = `
async function first(wait) {
  await wait(1);
  await inner(wait, 'a');
}
async function second(wait) {
  await wait(2);
  await inner(wait, 'b');
}
async function inner(wait, name) {
  const time = long(name);
  await wait(time);
}
function long(name) {
  return name === 'a' ? 3 : 4;
}
const start = (wait) => Promise.all([first(wait), second(wait)]);
return start;`;

interface Said {
  readonly line: number;
  readonly calls: readonly string[];
  readonly values: readonly (readonly [string, string])[];
  readonly by?: { readonly line: number };
  readonly from?: { readonly line: number; readonly result?: string };
}

test('a line has its caller and what it was told, whoever runs', async () => {
  const logs: string[] = [];
  const later: (() => void)[] = [];
  probeIn({
    log: (text) => logs.push(text),
    clock: { now: () => 0, after: (_ms, run) => later.push(run) },
  }, String);
  const start = new Function('$probe', traced('x.js', CODE))(probe);
  await start(() => Promise.resolve());
  for (const run of later) run();
  const said = logs.flatMap((text) => JSON.parse(text.slice(1)) as Said[]);
  const waits = said.filter(({ line }) => line === 12)
    .map(({ values, by, from }) => [values, by?.line, from?.result]);
  assert.deepEqual(waits.slice(0, 2), [
    [[['time', '3']], 4, '3'], [[['time', '4']], 8, '4'],
  ]);
});

test('of a value that is too long, what is short is shown first', () => {
  probeIn({ log: () => {}, clock: { now: () => 0, after: () => {} } }, shown);
  const id = '4f24a1b2c3d4'.padEnd(64, '0');
  assert.equal(textOf({ id, name: 'web', state: 'exited', exitCode: 1 }),
    "{ id: '4f24a1b2c3d4…', name: 'web', state: 'exited', exitCode: 1 }");
  const text = textOf({
    name: 'fresh', image: 'nginx:1.27', resources: {},
    volumeMounts: [{ name: 'kube-api-access', mountPath: '/var/run/secrets' }],
    terminationMessagePath: '/dev/termination-log', imagePullPolicy: 'Always',
  });
  assert.match(text,
    /^\{ name: 'fresh', image: 'nginx:1.27', imagePullPolicy: 'Always', /);
  assert.equal(text.length, 80);
});
