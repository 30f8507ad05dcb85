// Checks that the lessons cover what the coverage page says they do.
import { test } from 'node:test';
import assert from 'node:assert/strict';
import { globSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import {
  bestPassage, passagesOf, speaksOf,
} from '../../site/coverage/find-terms.ts';
import { TOPICS, topicSchema } from '../../site/coverage/topics.ts';
import { gapsOf } from './coverage-gaps.ts';
import type { Course } from './coverage-gaps.ts';
import { LESSONS } from './lessons.ts';

const COURSE: Course = {
  lessons: new Map(LESSONS.map(({ slug, body }) => [slug, body])),
  exercises: new Set(globSync('exercises/*/*/exercise.yaml')
    .map((path) => basename(dirname(path)))),
  engine: new Set(globSync('**/*.ts', { cwd: 'engine' })
    .map((path) => dirname(path).replaceAll('\\', '/'))
    .flatMap((folder) => folder.split('/')
      .map((_, at, parts) => parts.slice(0, at + 1).join('/')))),
};

const SUBJECT = { title: 'Pods', terms: { Pod: null }, lessons: ['filter'] };

for (const topic of TOPICS) {
  test(`the topic "${topic.title}" has no gap`, () => {
    assert.deepEqual(gapsOf(topic, COURSE), []);
  });
}

test('every lesson and exercise is named for some subject', () => {
  const subjects = TOPICS.flatMap((topic) => topic.subjects);
  assert.deepEqual([...COURSE.lessons.keys()].filter((slug) => (
    !subjects.some(({ lessons }) => lessons.includes(slug)))), []);
  assert.deepEqual([...COURSE.exercises].filter((slug) => (
    !subjects.some(({ exercises }) => exercises.includes(slug)))), []);
});

/** Lists the new coverage gaps that appear when `word` is replaced with
 *  `instead` in a lesson. */
function gapsAfter(slug: string, word: string, instead: string): string[] {
  const body = COURSE.lessons.get(slug)!.replaceAll(word, instead);
  const lessons = new Map([...COURSE.lessons, [slug, body]]);
  const before = TOPICS.flatMap((topic) => gapsOf(topic, COURSE));
  return TOPICS.flatMap((topic) => gapsOf(topic, { ...COURSE, lessons }))
    .filter((gap) => !before.includes(gap));
}

test('a lesson that loses a term leaves a gap', () => {
  assert.deepEqual(gapsAfter('identity-and-duty', 'CronJob', 'timer'), [
    'Other ways to ask for Pods: "CronJob" is not in identity-and-duty, '
      + 'mass-failure',
  ]);
});

test('a lesson that loses the last term of a subject leaves a gap', () => {
  assert.deepEqual(gapsAfter('mass-failure', 'StatefulSet', 'set'), [
    'Other ways to ask for Pods: mass-failure speaks of none of its terms',
  ]);
});

test('a lesson that loses a correction leaves a gap', () => {
  assert.deepEqual(gapsAfter('one-command', '1.18', 'long ago'), [
    '“`kubectl run` creates a Deployment.”: "1.18" is not in one-command',
  ]);
});

test('a name that leads nowhere is a gap', () => {
  const topic = topicSchema.parse({ title: 'Topic', subjects: [{
    ...SUBJECT, lessons: ['filter', 'a'], exercises: ['b'], engine: ['node/c'],
  }] });
  assert.deepEqual(gapsOf(topic, COURSE), [
    'Pods: there is no lesson a', 'Pods: there is no exercise b',
    'Pods: there is no engine folder node/c',
  ]);
});

test('an entry without a lesson, a term or a key word is refused', () => {
  const isTaken = (subject: object, lessons: object): boolean => (
    topicSchema.safeParse({
      title: 'Topic', subjects: [{ ...SUBJECT, ...subject }],
      corrections: [{ read: 'Then.', now: 'Now.', lessons }],
    }).success);
  const keys = { filter: ['Pod'] };
  assert.ok(isTaken({}, keys));
  assert.ok(!isTaken({ lessons: [] }, keys));
  assert.ok(!isTaken({ terms: {} }, keys));
  assert.ok(!isTaken({}, {}));
  assert.ok(!isTaken({}, { filter: [] }));
});

test('props, fenced code and addresses are no prose', () => {
  assert.deepEqual(passagesOf([
    'A <Term>static', 'Pod</Term> is *read* from a `file`.',
    '<Predict question="a > b?" choices={[\'c > d\']}>Why.</Predict>',
    '```sh', '## comment', '```',
    '## Next', '<Cluster title="Borg" />[Try it](../../q/borg/).',
  ].join('\n')), ['A static Pod is read from a file. Why.', 'Next Try it.']);
});

test('a term counts as a whole word, also capitalised or plural', () => {
  assert.ok(speaksOf('Worker nodes run it.', 'worker node'));
  assert.ok(speaksOf('It is a B+tree.', 'B+tree'));
  assert.ok(!speaksOf('It runs CRI-O.', 'CRI'));
  assert.ok(!speaksOf('It had dockershim.', 'shim'));
  assert.ok(!speaksOf('It does its job.', 'Job'));
  assert.ok(!speaksOf('It has 1024 Pods.', '1.24'));
});

test('the best passage is the first with the most terms', () => {
  const passages = ['a Pod', 'a Pod on a VM', 'a node, a Pod'];
  assert.equal(bestPassage(passages, [['Pod'], ['node', 'VM']]), 1);
  assert.equal(bestPassage(passages, [['Job']]), undefined);
});
