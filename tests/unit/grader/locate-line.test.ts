// Tests that a failed check points to a line of the learner's code and shows
// the values of the variables on that line.
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { loadExercise } from '../../../cli/course/exercises.ts';
import { TextJudge } from '../../../cli/judging/judging.ts';
import type { CheckResult } from '../../../grader/verdict/verdict.ts';
import { traced } from '../../../grader/sandbox/instrument-trace.ts';
import { valued } from '../../../grader/sandbox/instrument-variable-logging.ts';

const loaded = await loadExercise('first-loop');
const judge = new TextJudge(1);
after(() => judge.close());

async function pointedAt(name: string) {
  const { text } = loaded.nearMisses.get(name)!;
  const { checks } = await judge.judge(loaded, text, {
    seeds: 'public', stopAtFirst: true,
  });
  const { lens } = checks.find(({ status }) => status === 'fail')!;
  const held = lens?.values.map(({ name: of, value }) => `${of} = ${value}`);
  return [lens?.code, ...held ?? []];
}

test('a wrong call is pointed at', async () => {
  assert.deepEqual(await pointedAt('other-image'), [
    'await ctx.client.pods.create({ ...template, spec });',
    'template = Pod ferry/web',
    'spec = { nodeSelector: { kubernetes.io/os: \'linux\' }, containers: '
      + '[{ name: \'web\', image',
  ]);
});

test('where nothing was done, the end of the function is', async () => {
  assert.deepEqual(await pointedAt('by-label'),
    ['if (pod !== undefined) return;', 'pod = Pod ferry/till']);
  assert.deepEqual(await pointedAt('first-three-only'),
    ['if (made > 3) return;', 'made = 4']);
  const [line] = await pointedAt('waits-for-news');
  assert.equal(line, 'if (pod !== undefined) wasThere = true;');
});

async function failureIn(slug: string, name: string): Promise<CheckResult> {
  const exercise = await loadExercise(slug);
  const { text } = exercise.nearMisses.get(name)!;
  const { checks } = await judge.judge(exercise, text,
    { seeds: 'public', stopAtFirst: true });
  return checks.find(({ status }) => status === 'fail')!;
}

function filterFailure(name: string): Promise<CheckResult> {
  return failureIn('scheduler-filter', name);
}

test('one wrong part of an answer is pointed at where it came from',
  async () => {
    const { lens } = await failureIn('scheduler-score', 'counts-finished');
    assert.equal(lens?.result, '62');
    assert.match(lens.code, /shares/);
  });

test('what ran last is not blamed for another part of the answer', async () => {
  const { lens } = await failureIn('scheduler-score', 'spreads-all');
  assert.match(lens!.code, /^return new Map/);
  assert.equal(lens!.other, undefined);
});

test('a wrong answer is pointed at where it was decided', async () => {
  const failed = await filterFailure('adds-init-containers');
  assert.equal(failed.isAnswer, true);
  assert.equal(failed.lens?.result, "'Insufficient cpu'");
  assert.match(failed.lens.code, /insufficient/);
});

test('what one function lets pass, another question tells', async () => {
  const { lens } = await filterFailure('taint-first-only');
  // The failure points to the end of tainted(), because in other test cases
  // that function returns the rejection reason that is missing here.
  assert.equal(lens!.code, 'return undefined;');
  assert.equal(lens!.other?.isCaller, false);
  assert.match(lens!.other.code, /tolerates\(/);
});

test('a wrong step comes with what was asked before it', async () => {
  const { text } = loaded.nearMisses.get('every-error-is-not-found')!;
  const { checks } = await judge.judge(loaded, text, { seeds: 'public' });
  const { lens } = checks.find(({ id }) => id === 'quiet-when-right')!;
  assert.match(lens!.code, /pods\.create/);
  assert.equal(lens!.other?.code, 'void error; return undefined;');
});

test('a right step out of order is its caller\'s', async () => {
  const { lens } = await filterFailure('order-port-before-selector');
  assert.match(lens!.code, /^return cordoned/);
  assert.match(lens!.other!.code, /REASON\.portTaken/);
});

test('a failure is told before its line; a verdict has both', async () => {
  const { text } = loaded.nearMisses.get('by-label')!;
  const told: [string, boolean][] = [];
  const tell = ({ id, lens }: CheckResult): void => {
    told.push([id, lens !== undefined]);
  };
  const { checks } = await judge.judge(loaded, text,
    { seeds: 'public', failed: tell, explained: tell });
  const failed = checks.filter(({ status }) => status === 'fail');
  assert.ok(failed.length > 0);
  assert.ok(failed.every(({ lens }) => lens !== undefined));
  for (const { id } of failed) {
    const of = told.filter(([check]) => check === id);
    assert.deepEqual(of, [[id, false], [id, true]]);
  }
});

test('a file that has the name of the probe has a verdict, too', async () => {
  const { text } = loaded.nearMisses.get('by-label')!;
  const { checks, error } = await judge.judge(loaded,
    `${text}\nconst $probe = 1;\n`, { seeds: 'public', stopAtFirst: true });
  assert.equal(error, undefined);
  assert.ok(checks.some(({ status }) => status === 'fail'));
});

test('who wants no line waits for none', async () => {
  const { text } = loaded.nearMisses.get('by-label')!;
  const told: CheckResult[] = [];
  const { checks } = await judge.judge(loaded, text, {
    seeds: 'public', withLines: false,
    explained: (check) => told.push(check),
  });
  const failed = checks.find(({ status }) => status === 'fail');
  assert.ok(failed?.paired !== undefined);
  assert.equal(failed.lens, undefined);
  assert.deepEqual(told, []);
});

/** Sample code with a wide range of syntax, to test instrumentation. The last
 *  line collects the results. */
const ODD = `let count = 0
const twice = (n) => n * 2, boxed = () => ({ count })
function* numbers(a, { b: [c] } = { b: [1] }, ...rest) {
  'a directive';
  for (let i = 0; i < 2; i++) if (a) count += twice(i); else rest.push(i)
  for (const each of rest) { yield each }
  switch (a) { case 1: yield twice(c); break; default: rest.push(twice(3)) }
  try { return twice(a) } catch { throw boxed() } finally { rest.pop() }
}
class Box { #n = 1; constructor(n) { this.#n = twice(n) }
get n() { return this.#n } }
function last() { while (count < 9) count += new Box(1).n
}
const both = [...numbers(1), ...numbers(0, undefined, 5, 6)]; last()
const result = [count, both, boxed(), last()]`;

test('a probe leaves lines where they are, and means the same', () => {
  const seen: number[] = [];
  const note = (line: number, _calls: unknown, _names: unknown,
    values: () => unknown[]): (<T>(value: T) => T) => {
    seen.push(line);
    values();
    return (value) => value;
  };
  const same = (value: unknown): unknown => value;
  const frame = {
    does: note, gives: note, notes: note, ends: note, away: same, back: same,
  };
  const value = (line: number, calls: unknown, names: unknown,
    values: () => unknown[], result: unknown): unknown =>
    note(line, calls, names, values)(result);
  const run = (code: string): unknown => new Function('$probe', '$value',
    `${code}; return result;`)(() => frame, value);
  const expected = run(ODD);
  assert.deepEqual(seen, []);
  const lines: Readonly<Record<string, readonly number[]>> = {
    traced: [2, 5, 7, 8, 10, 11, 12],
    valued: [2, 5, 6, 7, 8, 10, 11, 12],
  };
  for (const probed of [traced, valued]) {
    const text = probed('odd.js', ODD);
    assert.equal(text.split('\n').length, ODD.split('\n').length);
    assert.deepEqual(run(text), expected, probed.name);
    assert.deepEqual([...new Set(seen.splice(0))].sort((a, b) => a - b),
      lines[probed.name]);
  }
});
