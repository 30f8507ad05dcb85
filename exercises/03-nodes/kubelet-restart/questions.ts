// What afterExit and phaseOf are asked without a cluster: how a container has
// fared so far, under each policy, at some moments after its last end; and Pods
// with containers in every state.

import type { Millis, v1 } from '#engine';
import { deepFreeze } from '#kit';
import type { Container, Exit, PodNow } from './contract.ts';

export type Question = {
  readonly about: 'restart';
  readonly policy: v1.RestartPolicy;
  readonly exits: readonly Exit[];
  readonly now: Millis;
  /** 'a container that has failed three times, 5s after the last end' */
  readonly words: string;
} | {
  readonly about: 'phase';
  readonly pod: v1.Pod;
  readonly now: PodNow;
  readonly words: string;
};

export function* questions(): Generator<Question> {
  yield* restartQuestions();
  yield* phaseQuestions();
}

// ---- restarts ----

const POLICIES: readonly v1.RestartPolicy[] = ['Always', 'OnFailure', 'Never'];
const SHORT: Millis = 5_000;
const CALM: Millis = 660_000;
/** After the last end. */
const LOOKS: readonly Millis[] = [0, 5_000, 15_000, 400_000];

type Course = readonly (readonly [code: number, ms: Millis])[];

const FAILED = [1, SHORT] as const;
const DONE = [0, SHORT] as const;

function times(count: number): Course {
  return Array.from({ length: count }, () => FAILED);
}

const COURSES: readonly Course[] = [
  times(1), [DONE], times(2), [FAILED, DONE], [DONE, FAILED],
  ...[3, 4, 5, 6, 7, 8, 12, 20, 30].map(times),
  [[1, CALM]], [...times(3), [1, CALM]], [...times(3), [1, CALM], FAILED],
  [...times(2), [1, 300_000]], [[0, CALM], DONE, DONE],
  // With the wait between them, two ends are more than ten minutes apart.
  [[1, 360_000], [1, 360_000], [1, 360_000]],
];

function* restartQuestions(): Generator<Question> {
  for (const course of COURSES) {
    const exits = exitsOf(course);
    const end = exits.at(-1)!.finishedAt;
    for (const policy of POLICIES) {
      for (const after of LOOKS) {
        yield deepFreeze({
          about: 'restart', policy, exits, now: end + after,
          words: `a container with policy ${policy} that ${
            wordsOf(course)}, ${after / 1000}s after its end`,
        });
      }
    }
  }
}

/** Each run begins some time after the last; how long is no help. */
function exitsOf(course: Course): readonly Exit[] {
  let at: Millis = 1_000_000;
  return course.map(([code, ms]) => {
    const startedAt = at;
    const finishedAt = at + ms;
    at = finishedAt + (ms > SHORT ? 300_000 : 20_000);
    return { code, startedAt, finishedAt };
  });
}

function wordsOf(course: Course): string {
  const ends = course.map(([code, ms]) =>
    `${code === 0 ? 'ended well' : 'failed'}${
      ms > SHORT ? ` after ${ms / 60_000} min` : ''}`);
  const isSame = ends.every((end) => end === ends[0]);
  return isSame && ends.length > 1
    ? `${ends[0]} ${ends.length} times` : ends.join(', then ');
}

// ---- phases ----

type State = Omit<Container, 'id' | 'name'>;

const BY_WORDS: Readonly<Record<string, State | undefined>> = {
  'is not there': undefined,
  'was made': { state: 'created', restartCount: 0, isReady: false },
  'was made again': { state: 'created', restartCount: 2, isReady: false },
  runs: { state: 'running', restartCount: 0, isReady: true },
  'runs, and is not ready':
    { state: 'running', restartCount: 1, isReady: false },
  'waits after a crash': ended(1, 'later'),
  'is due after a crash': ended(1, 'now'),
  'has ended well': ended(0, 'never'),
  'has failed for good': ended(1, 'never'),
};

function ended(exitCode: number, restart: 'now' | 'later' | 'never'): State {
  return {
    state: 'exited', exitCode, restart, restartCount: 0, isReady: false,
  };
}

function* phaseQuestions(): Generator<Question> {
  const words = Object.keys(BY_WORDS);
  for (const one of words) yield phaseQuestion({ web: one });
  for (const one of words) {
    for (const other of words) yield phaseQuestion({ web: one, log: other });
  }
  for (const init of ['runs', 'waits after a crash', 'has failed for good']) {
    yield phaseQuestion({ web: 'is not there' }, init);
  }
  yield phaseQuestion({ web: 'runs' }, 'has ended well');
}

let count = 0;

function phaseQuestion(
  apps: Readonly<Record<string, string>>, init?: string,
): Question {
  count += 1;
  const name = `pod-${count}`;
  const all = { ...init === undefined ? {} : { setup: init }, ...apps };
  const containers = Object.entries(all).flatMap(([each, state]) => {
    const found = BY_WORDS[state];
    return found === undefined ? [] : [{ id: each, name: each, ...found }];
  });
  const pod = {
    apiVersion: 'v1', kind: 'Pod',
    metadata: {
      name, namespace: 'default', uid: name, resourceVersion: '1',
      generation: 1, creationTimestamp: '2026-01-01T00:00:00Z',
    },
    spec: {
      nodeName: 'node-1',
      containers: Object.keys(apps).map((each) => ({ name: each })),
      ...init === undefined ? {} : { initContainers: [{ name: 'setup' }] },
    },
    status: { phase: 'Pending' },
  } as const;
  const words = Object.entries(all).map(([each, state]) => `${each} ${state}`);
  return deepFreeze({
    about: 'phase', pod, now: { sandbox: 'sandbox', containers },
    words: `a Pod of which ${words.join(' and ')}`,
  });
}
