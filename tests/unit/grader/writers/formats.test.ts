// Validates each output format against the rules of the tool that reads it. The
// schemas reject keys that the tool does not know.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { z } from 'zod';
import { rejected, SubmissionError } from '@clusterwright/grader';
import type { Verdict } from '@clusterwright/grader';
import {
  folderNamed, readExercise,
} from '../../../../cli/course/load-exercise.ts';
import { annotations } from '../../../../grader/writers/github-annotations.ts';
import {
  classroom50, classroom50List, classroom50Tests, fromEnvironment,
} from '../../../../grader/writers/classroom50.ts';
import { csv } from '../../../../grader/writers/csv.ts';
import { ctrf } from '../../../../grader/writers/ctrf.ts';
import { exercism } from '../../../../grader/writers/exercism.ts';
import { FORMATS } from '../../../../grader/writers/formats.ts';
import { githubClassroom }
  from '../../../../grader/writers/github-classroom.ts';
import { gradescope } from '../../../../grader/writers/gradescope.ts';
import type { Graded } from '../../../../grader/writers/graded.ts';
import { markdown } from '../../../../grader/writers/markdown.ts';
import { prairielearn } from '../../../../grader/writers/prairielearn.ts';
import { tap } from '../../../../grader/writers/tap.ts';
import {
  FAILING, NOT_COMPILING, PASSING, UNHANDLED,
} from '../../../browser/fixture/verdicts.ts';
import { WORKFLOW_ENVIRONMENT } from '../../../harness/classroom50.ts';

function graded(submission: string, verdict: Verdict): Graded {
  return { submission, title: 'Keep one Pod alive', verdict };
}

const KINDS = {
  passing: PASSING, failing: FAILING, 'not compiling': NOT_COMPILING,
  unhandled: UNHANDLED,
};
const points = z.int().min(0);

test('Gradescope gets a test a check, whose sum is the score', () => {
  const schema = z.strictObject({
    stdout_visibility: z.enum(['hidden', 'visible']),
    tests: z.array(z.strictObject({
      name: z.string(), number: z.string(), score: z.number(),
      max_score: z.number(), status: z.enum(['passed', 'failed']),
      output: z.string(), output_format: z.literal('text'),
    })),
  });
  for (const [kind, verdict] of Object.entries(KINDS)) {
    const { tests } = schema.parse(JSON.parse(
      gradescope([graded('ada', verdict)])));
    assert.equal(tests.reduce((sum, { score }) => sum + score, 0),
      verdict.status === 'error' || kind === 'unhandled' ? 0 : verdict.points);
    assert.equal(tests.every(({ status }) => status === 'passed'),
      kind === 'passing');
  }
});

const RESULT_50 = z.strictObject({
  'schema': z.literal('classroom50/result/v1'),
  'classroom': z.string(), 'assignment': z.string(),
  'assignment_type': z.enum(['individual', 'group']), 'owner': z.string(),
  'submission': z.string().regex(/^submit\//), 'commit': z.url(),
  'release': z.url(), 'review': z.url(),
  'datetime': z.string().regex(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ$/),
  'score': points, 'max-score': points,
  'tests': z.array(z.looseObject({
    'test-name': z.string(), 'passed': z.boolean(), 'score': points,
    'max-score': points,
  })),
});
test('Classroom 50 gets whole points and what its workflow knows', () => {
  const handing = fromEnvironment(WORKFLOW_ENVIRONMENT,
    '2026-11-21T09:30:00.123Z');
  for (const verdict of Object.values(KINDS)) {
    const result = RESULT_50.parse(JSON.parse(
      classroom50([graded('ada', verdict)], handing)));
    assert.equal(result.score, verdict.points);
    assert.ok(result.tests.every((each) => each.score <= each['max-score']));
  }
  assert.throws(() => fromEnvironment({}, ''), /needs CLASSROOM in the/);
});

test('Classroom 50 finds in TAP what its tests look for', () => {
  const count = z.int().min(0).max(1000);
  const schema = z.strictObject({
    schema: z.literal('classroom50/tests/v1'),
    tests: z.array(z.strictObject({
      name: z.string(), type: z.literal('run'), run: z.string(),
      points: count, timeout: z.int().min(0).max(600).optional(),
    })).max(100),
  });
  const all = [graded('ada', FAILING)];
  const { tests } = schema.parse(JSON.parse(classroom50Tests(all)));
  assert.deepEqual(JSON.parse(classroom50List(all)), tests);
  const found = tests.slice(2).filter(({ run }) => {
    const [, pattern] = /'(.*)'/.exec(run)!;
    return new RegExp(pattern!, 'm').test(tap(all));
  });
  assert.equal(found.reduce((sum, each) => sum + each.points, 0),
    FAILING.points);
});

test('the tests.json that a teacher copies is of today\'s checks', async () => {
  const exercise = await readExercise('.', folderNamed('first-loop'));
  const verdict = rejected(exercise, new SubmissionError('compile', ''));
  assert.equal(classroom50List([graded('ada', verdict)]),
    readFileSync('kits/classroom50/tests.json', 'utf8'));
});

test('the two totals of the older GitHub Classroom agree', () => {
  const schema = z.strictObject({
    version: z.literal(1), status: z.enum(['pass', 'fail', 'error']),
    max_score: z.number(),
    tests: z.array(z.strictObject({
      name: z.string(), status: z.enum(['pass', 'fail', 'error']),
      score: z.number(), message: z.string(), test_code: z.string(),
      filename: z.string(), line_no: z.int(), duration: z.number(),
    })).min(1),
  });
  for (const verdict of Object.values(KINDS)) {
    const text = githubClassroom([graded('李明', verdict)]);
    const json = Buffer.from(text, 'base64').toString('utf8');
    assert.equal(Buffer.from(json).toString('base64'), text.trim());
    const { tests, max_score: most } = schema.parse(JSON.parse(json));
    const sum = tests.reduce((total, { score }) => total + score, 0);
    const passed = tests.filter(({ status }) => status === 'pass').length;
    assert.equal(sum, verdict.points);
    assert.ok(Math.abs(passed / tests.length * most - sum) < 1e-9);
  }
});

test('Exercism gets a message for all that did not pass', () => {
  const schema = z.discriminatedUnion('status', [
    z.strictObject({
      version: z.literal(3), status: z.literal('error'),
      message: z.string().min(1).max(65_535),
    }),
    ...(['pass', 'fail'] as const).map((status) => z.strictObject({
      version: z.literal(3), status: z.literal(status),
      tests: z.array(z.union([
        z.strictObject({ name: z.string(), status: z.literal('pass') }),
        z.strictObject({
          name: z.string(), status: z.enum(['fail', 'error']),
          message: z.string().min(1), output: z.string().max(500).optional(),
        }),
      ])).min(1),
    })),
  ]);
  const loud: Verdict = {
    ...FAILING, logs: { lines: Array<string>(90).fill('all is well so far') },
  };
  for (const verdict of [...Object.values(KINDS), loud]) {
    const result = schema.parse(JSON.parse(exercism([graded('', verdict)])));
    assert.equal(result.status, verdict.status);
  }
  assert.match(exercism([graded('', loud)]), /Output was truncated\./);
});

test('CTRF counts what it holds', () => {
  const count = z.int().min(0);
  const schema = z.strictObject({
    reportFormat: z.literal('CTRF'),
    specVersion: z.string().regex(/^\d+\.\d+\.\d+$/),
    results: z.strictObject({
      tool: z.strictObject({ name: z.string() }),
      summary: z.strictObject({
        tests: count, passed: count, failed: count, skipped: count,
        pending: count, other: count, start: count, stop: count,
      }),
      tests: z.array(z.strictObject({
        name: z.string(), duration: z.number(), rawStatus: z.string(),
        status: z.enum(['passed', 'failed', 'skipped', 'pending', 'other']),
        suite: z.array(z.string()).min(1), message: z.string().optional(),
        extra: z.record(z.string(), z.number()),
      })),
    }),
  });
  const all = Object.entries(KINDS).map(([kind, verdict]) =>
    graded(kind, verdict));
  const { results: { summary, tests } } = schema.parse(JSON.parse(ctrf(all)));
  assert.equal(summary.tests, tests.length);
  assert.equal(summary.passed + summary.failed + summary.skipped, tests.length);
  assert.equal(new Set(tests.map(({ name }) => name)).size, tests.length);
});

test('PrairieLearn gets a part of one, or a file that is no submission', () => {
  const schema = z.union([
    z.strictObject({
      gradable: z.literal(false), format_errors: z.array(z.string()).min(1),
      message: z.string(),
    }),
    z.strictObject({
      gradable: z.literal(true), score: z.number().min(0).max(1),
      tests: z.array(z.strictObject({
        name: z.string(), description: z.string(), points: z.number(),
        max_points: z.number(), message: z.string(),
      })),
    }),
  ]);
  for (const [kind, verdict] of Object.entries(KINDS)) {
    const result = schema.parse(JSON.parse(
      prairielearn([graded('ada', verdict)])));
    assert.equal(result.gradable, kind !== 'not compiling');
  }
});

test('TAP has its plan, its numbers, and no directive of a learner', () => {
  const lines = tap([graded('a # SKIP \\', FAILING), graded('b', PASSING)])
    .trimEnd().split('\n');
  assert.equal(lines[0], 'TAP version 14');
  const tests = lines.filter((line) => /^(not )?ok \d+ - /.test(line));
  assert.equal(lines[1], `1..${tests.length}`);
  assert.deepEqual(tests.map((line) => Number(/\d+/.exec(line)![0])),
    tests.map((_, i) => i + 1));
  const isSkipped = (line: string): boolean => /(^|[^\\])# SKIP/.test(line);
  assert.equal(tests.filter(isSkipped).length, 1);
  const blocks = lines.join('\n').match(/^ {2}---\n[^]*?\n {2}\.\.\.$/gm)!;
  assert.equal(blocks.length,
    tests.filter((line) => line.startsWith('not')).length);
});

test('GitHub takes ten annotations, so the tenth counts the others', () => {
  const all = Array.from({ length: 12 }, () => ({
    ...graded('a:b,c', FAILING), path: 'work/first-loop/keep-one.ts',
  }));
  const lines = annotations(all).trimEnd().split('\n');
  assert.equal(lines.length, 10);
  assert.match(lines[9]!, /::3 more: see/);
  const command = /^::error (?:\w+=[^:,\n]*,)*\w+=[^:,\n]*::[^\r\n]+$/;
  for (const line of lines) assert.match(line, command);
  assert.match(lines[0]!,
    /file=work\/first-loop\/keep-one\.ts,line=\d+,title=a%3Ab%2C/);
  const broken = { ...graded('ada', NOT_COMPILING), path: 'keep-one.ts' };
  assert.match(annotations([broken]), /file=keep-one\.ts,line=9,/);
});

test('a spreadsheet gets a row a learner, its sum, and no formula', () => {
  const other: Verdict = { ...PASSING, exercise: 'node-taint' };
  const names = ['=1+1', '李明', '+cmd', 'Smith, "Jo"', '@x', '-2'];
  const text = csv(names.flatMap((name) => [
    graded(name, FAILING), graded(name, other),
  ]));
  const [head, ...rows] = text.trimEnd().split('\r\n');
  assert.equal(head, '\ufeffsubmission,first-loop,node-taint,points,of,note');
  assert.deepEqual(rows, [
    "'=1+1,3,10,13,20,the name is =1+1", '李明,3,10,13,20,',
    "'+cmd,3,10,13,20,the name is +cmd", '"Smith, ""Jo""",3,10,13,20,',
    "'@x,3,10,13,20,the name is @x", "'-2,3,10,13,20,the name is -2",
  ]);
});

test('the note repeats a name that a spreadsheet would convert', () => {
  const rowOf = (name: string) =>
    csv([graded(name, PASSING)]).split('\r\n')[1];
  for (const name of [
    '00123', '123456789012', '12345678901234567890', '1e5', '12E3', '1.10',
    '3-4', '1/2', '2026-03-01', '2026-03-01T10:20', '10:20', '9 PM', 'MARCH1',
    'sept2', '1-Mar', 'Jan 2026', 'Okt 3', '3月1日', '50%', '$5', '(12)', '１２',
    'true', '#N/A', "'t Hart",
  ]) assert.equal(rowOf(name), `${name},10,10,10,the name is ${name}`);
  for (const name of [
    '123', '12345678901', 'ada1', 'e5', 'a123', 'May', 'Marta 2', 'jan_12345',
  ]) assert.equal(rowOf(name), `${name},10,10,10,`);
});

test('a report says where a class is stuck, and has no foreign markup', () => {
  const text = markdown([
    graded('ada|<img src=x>', FAILING), graded('[b](http://x)', FAILING),
    graded('cy', PASSING),
    { ...graded('dee', NOT_COMPILING), problem: 'nothing `was` handed in' },
  ]);
  assert.match(text, /A missed deletion is healed within 1 s\. \| 2 of 3 \|/);
  assert.match(text, /\| dee \| – \| 0 \/ 10 \|/);
  assert.doesNotMatch(text, /<img|\[b\]\(/);
  assert.match(text, /`` nothing `was` handed in ``/);
  for (const row of text.split('\n').filter((line) => line.startsWith('|'))) {
    assert.match(row, /[^\\]\|$/);
  }
});

test('a report of one learner speaks of no class', () => {
  const text = markdown([graded('ada', FAILING)]);
  assert.doesNotMatch(text, /Where they are stuck/);
  assert.match(text, /## First reasons/);
});

/** Control sequences that a learner could put in an error, a log line or a
 *  folder name. */
const HOSTILE = '::stop-commands::x\n  ::error ::no\n##[error]\u009b2J'
  + '\u202eabc';

test('no format has a line that a terminal or a workflow obeys', () => {
  const verdict: Verdict = {
    ...FAILING, logs: { lines: [HOSTILE] },
    checks: FAILING.checks.map((check) => ({ ...check, message: HOSTILE })),
  };
  for (const [name, { write }] of Object.entries(FORMATS)) {
    const text = write([graded(HOSTILE, verdict)]);
    assert.doesNotMatch(text, /^\s*::|##\[|[\u009b\u202e]/m, name);
  }
});
