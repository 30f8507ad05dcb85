// Inputs for the test cases. afterExit gets histories of exits under each
// restart policy, at several times after the last exit. phaseOf gets Pods with
// containers in every state.

import type { Millis, v1 } from '#engine';
import { deepFreeze } from '#kit';
import type { Container, Exit, PodNow } from './contract.ts';

export interface RestartInput {
  readonly about: 'restart';
  readonly policy: v1.RestartPolicy;
  readonly exits: readonly Exit[];
  readonly now: Millis;
  /** Describes the input in a failure message. */
  readonly description: string;
}

interface PhaseInput {
  readonly about: 'phase';
  readonly pod: v1.Pod;
  readonly now: PodNow;
  readonly description: string;
}

export type Input = RestartInput | PhaseInput;

let cached: readonly Input[] | undefined;

export function inputs(): readonly Input[] {
  return cached ??= [...restartInputs(), ...phaseInputs()];
}

// ---- restarts ----

const POLICIES: readonly v1.RestartPolicy[] = ['Always', 'OnFailure', 'Never'];
const SHORT: Millis = 5_000;
const LONG: Millis = 660_000;
/** The times after the last exit at which afterExit is called. */
const OFFSETS: readonly Millis[] = [0, 5_000, 15_000, 400_000];

type History = readonly (readonly [code: number, ms: Millis])[];

const FAILED = [1, SHORT] as const;
const DONE = [0, SHORT] as const;

function times(count: number): History {
  return Array.from({ length: count }, () => FAILED);
}

const HISTORIES: readonly History[] = [
  times(1), [DONE], times(2), [FAILED, DONE], [DONE, FAILED],
  ...[3, 4, 5, 6, 7, 8, 12, 20, 30].map(times),
  [[1, LONG]], [...times(3), [1, LONG]], [...times(3), [1, LONG], FAILED],
  [...times(2), [1, 300_000]], [[0, LONG], DONE, DONE],
  // A container whose exits are over ten minutes apart although no run lasts
  // that long, so its back-off must not reset.
  [[1, 360_000], [1, 360_000], [1, 360_000]],
];

function* restartInputs(): Generator<Input> {
  for (const history of HISTORIES) {
    const exits = exitsOf(history);
    const end = exits.at(-1)!.finishedAt;
    for (const policy of POLICIES) {
      for (const after of OFFSETS) {
        yield deepFreeze({
          about: 'restart', policy, exits, now: end + after,
          description: `a container with policy ${policy} that ${
            describeHistory(history)}, ${after / 1000}s after its end`,
        });
      }
    }
  }
}

/** Builds the timestamps of a container's runs. The gaps between runs are
 *  arbitrary, so the learner's code cannot infer the back-off from them. */
function exitsOf(history: History): readonly Exit[] {
  let at: Millis = 1_000_000;
  return history.map(([code, ms]) => {
    const startedAt = at;
    const finishedAt = at + ms;
    at = finishedAt + (ms > SHORT ? 300_000 : 20_000);
    return { code, startedAt, finishedAt };
  });
}

function describeHistory(history: History): string {
  const ends = history.map(([code, ms]) =>
    `${code === 0 ? 'ended well' : 'failed'}${
      ms > SHORT ? ` after ${ms / 60_000} min` : ''}`);
  const isSame = ends.every((end) => end === ends[0]);
  return isSame && ends.length > 1
    ? `${ends[0]} ${ends.length} times` : ends.join(', then ');
}

// ---- phases ----

type State = Omit<Container, 'id' | 'name'>;

const STATES: Readonly<Record<string, State | undefined>> = {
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

function* phaseInputs(): Generator<Input> {
  const states = Object.keys(STATES);
  for (const one of states) yield phaseInput({ web: one });
  for (const one of states) {
    for (const other of states) yield phaseInput({ web: one, log: other });
  }
  for (const init of ['runs', 'waits after a crash', 'has failed for good']) {
    yield phaseInput({ web: 'is not there' }, init);
  }
  yield phaseInput({ web: 'runs' }, 'has ended well');
}

let count = 0;

function phaseInput(
  apps: Readonly<Record<string, string>>, init?: string,
): Input {
  count += 1;
  const name = `pod-${count}`;
  const all = { ...init === undefined ? {} : { setup: init }, ...apps };
  const containers = Object.entries(all).flatMap(([each, state]) => {
    const found = STATES[state];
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
  const states = Object.entries(all).map(([each, state]) => `${each} ${state}`);
  return deepFreeze({
    about: 'phase', pod, now: { sandbox: 'sandbox', containers },
    description: `a Pod of which ${states.join(' and ')}`,
  });
}
