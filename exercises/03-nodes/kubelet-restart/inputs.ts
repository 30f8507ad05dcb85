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

export interface PhaseInput {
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
  [DONE, DONE], [[137, SHORT]],
  ...[3, 4, 5, 6, 7, 8, 12, 20, 30].map(times),
  [[1, LONG]], [...times(3), [1, LONG]], [...times(3), [1, LONG], FAILED],
  [...times(2), [1, 300_000]], [[0, LONG], DONE, DONE],
  // Runs on either side of the limit, and two long runs.
  [FAILED, [1, 600_000]], [FAILED, [1, 601_000]],
  [[1, LONG], FAILED, FAILED, [1, LONG], FAILED],
  // A container whose exits are over ten minutes apart although no run lasts
  // that long, so its back-off must not reset.
  [[1, 360_000], [1, 360_000], [1, 360_000]],
  // A long run resets the back-off whatever its exit code.
  [...times(3), [0, LONG]], [...times(3), [137, LONG], FAILED],
  // An exit on SIGTERM is a failure too.
  [[143, SHORT]], [[255, SHORT]],
  // Enough exits for a 32-bit shift to wrap around.
  times(34),
];

function* restartInputs(): Generator<Input> {
  for (const history of HISTORIES) {
    const exits = exitsOf(history);
    const end = exits.at(-1)!.finishedAt;
    for (const policy of POLICIES) {
      for (const after of OFFSETS) {
        yield deepFreeze({
          about: 'restart', policy, exits, now: end + after,
          description: `a container that ${describeHistory(history)} (policy ${
            policy}, called ${after / 1000}s after the last exit)`,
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
  const groups: { readonly text: string; count: number }[] = [];
  for (const [code, ms] of history) {
    const text = (code === 1 ? 'crashed' : `exited with code ${code}`)
      + (ms > SHORT ? ` after running for ${describeRun(ms)}` : '');
    const last = groups.at(-1);
    if (last?.text === text) last.count += 1;
    else groups.push({ text, count: 1 });
  }
  return groups.map(({ text, count: n }) =>
    (n === 1 ? text : `${text} ${n === 2 ? 'twice' : `${n} times`}`))
    .join(', then ');
}

function describeRun(ms: Millis): string {
  return ms % 60_000 === 0 ? `${ms / 60_000} minutes` : `${ms / 1000} seconds`;
}

// ---- phases ----

type State = Omit<Container, 'id' | 'name'>;

const STATES: Readonly<Record<string, State | undefined>> = {
  'does not exist yet': undefined,
  'is created but not started':
    { state: 'created', restartCount: 0, isReady: false },
  'is being restarted': { state: 'created', restartCount: 2, isReady: false },
  'is running': { state: 'running', restartCount: 0, isReady: true },
  'is running but not ready':
    { state: 'running', restartCount: 1, isReady: false },
  'is in backoff after a crash': ended(1, 'later'),
  'is in backoff after exit code 0': ended(0, 'later'),
  'is due for a restart': ended(1, 'now'),
  'has succeeded': ended(0, 'never'),
  'has failed for good': ended(137, 'never'),
  'is being restarted for the first time':
    { state: 'created', restartCount: 1, isReady: false },
  'has succeeded after two restarts': { ...ended(0, 'never'), restartCount: 2 },
  'has failed for good with exit code 1': ended(1, 'never'),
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
  const web = 'does not exist yet';
  for (const init of [
    'is running', 'is in backoff after a crash', 'has failed for good',
    'has succeeded', 'is due for a restart', 'has succeeded after two restarts',
    'has failed for good with exit code 1',
  ]) {
    yield phaseInput({ web }, { setup: init });
    yield phaseInput({ web }, { setup: 'has succeeded', migrate: init });
    yield phaseInput({ web }, { setup: init, migrate: web });
  }
  for (const app of ['is running', 'has succeeded']) {
    yield phaseInput({ web: app }, { setup: 'has succeeded' });
  }
}

let count = 0;

function phaseInput(
  apps: Readonly<Record<string, string>>,
  inits?: Readonly<Record<string, string>>,
): Input {
  count += 1;
  const name = `pod-${count}`;
  const all = { ...inits, ...apps };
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
      ...inits === undefined ? {} : {
        initContainers: Object.keys(inits).map((each) => ({ name: each })),
      },
    },
    status: { phase: 'Pending' },
  } as const;
  const states = Object.entries(all).map(([each, state]) =>
    `${each in apps ? '' : 'init '}container ${each} ${state}`);
  return deepFreeze({
    about: 'phase', pod, now: { sandbox: 'sandbox', containers },
    description: `a Pod in which ${states.join(' and ')}`,
  });
}
