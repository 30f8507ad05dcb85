// The model of a correct informer: what it must do after each step of a script.

import type { Key, ResourceVersion } from '#engine';
import type { Action } from './driver.ts';
import { isExpiry } from './inputs.ts';
import type { Script, State, Step } from './inputs.ts';

/** An expected call of a handler, with its arguments. */
export interface HandlerCall {
  readonly handler: 'onAdd' | 'onUpdate' | 'onDelete';
  readonly states: readonly State[];
}

export type Cache = ReadonlyMap<Key, State>;

/** What an informer must do after one step, or at the start if `step` is
 *  undefined. */
export interface Expectation {
  readonly step: Step | undefined;
  readonly before: Cache;
  readonly after: Cache;
  readonly calls: readonly HandlerCall[];
  readonly isFirstList: boolean;
  /** True if a list came before this step. */
  readonly hasListed: boolean;
  readonly backsOff: boolean;
  /** The request that must come next. Undefined while a watch is open. */
  readonly request: 'list' | 'watch' | 'either' | undefined;
  readonly position: ResourceVersion;
  /** The script step (a list or a watch event) that last set `position`, the
   *  resourceVersion to watch from. */
  readonly positionBy: Step | undefined;
}

export type RuleId = 'cache-equals-store' | 'reports-once' | 'says-when-synced'
  | 'starts-where-list-ended' | 'resumes-from-last' | 'relists-when-expired'
  | 'waits-after-failure';

export interface Fault {
  readonly rule: RuleId;
  readonly expected: string;
  readonly happened: string;
  readonly look: string;
  /** The method whose call was wrong or missing. */
  readonly call: string;
  /** True if grading of the test script should stop here, because later steps
   *  would only show consequences of this fault. */
  readonly endsScript: boolean;
}

/** What was expected and what the informer did after one step. */
export interface PlayedStep {
  readonly want: Expectation;
  readonly actions: readonly Action[];
  /** All object states in the script, by version. */
  readonly states: ReadonlyMap<string, State>;
}

const START: Expectation = {
  step: undefined, before: new Map(), after: new Map(), calls: [],
  isFirstList: false, hasListed: false, backsOff: false, request: 'list',
  position: '', positionBy: undefined,
};

export function expectationsOf(script: Script): readonly Expectation[] {
  const wants = [START];
  for (const step of script) wants.push(expectAfter(wants.at(-1)!, step));
  return wants;
}

function expectAfter(last: Expectation, step: Step): Expectation {
  const { after: before } = last;
  const after = cacheAfter(before, step);
  const hasListed = last.hasListed || last.isFirstList;
  const version = 'state' in step ? step.state.version
    : 'version' in step ? step.version : undefined;
  return {
    step, before, after, hasListed,
    calls: step.is === 'DELETED'
      ? [{ handler: 'onDelete', states: [step.state] }]
      : differences(before, after),
    isFirstList: step.is === 'list' && !hasListed,
    backsOff: 'reason' in step,
    request: requestAfter(step),
    position: version ?? last.position,
    positionBy: version === undefined ? last.positionBy : step,
  };
}

function cacheAfter(before: Cache, step: Step): Cache {
  if (step.is === 'list') {
    return new Map(step.states.map((state) => [state.key, state]));
  }
  if (!('state' in step)) return before;
  const after = new Map(before).set(step.state.key, step.state);
  if (step.is === 'DELETED') after.delete(step.state.key);
  return after;
}

function differences(before: Cache, after: Cache): HandlerCall[] {
  const keys = new Set([...before.keys(), ...after.keys()]);
  return [...keys].flatMap((key): HandlerCall[] => {
    const [old, now] = [before.get(key), after.get(key)];
    if (old === undefined) return [{ handler: 'onAdd', states: [now!] }];
    if (now === undefined) return [{ handler: 'onDelete', states: [old] }];
    return old.version === now.version ? []
      : [{ handler: 'onUpdate', states: [old, now] }];
  });
}

/** Follows client-go's reflector, which resumes the watch if the connection
 *  failed or the server is busy. After other errors the reflector lists again,
 *  but resuming is correct too. */
function requestAfter(step: Step): Expectation['request'] {
  if (step.is === 'list' || step.is === 'end') return 'watch';
  if (step.is === 'failed list') return 'list';
  if (step.is !== 'failed watch') return undefined;
  if (isExpiry(step.reason)) return 'list';
  return step.reason === 'ServiceUnavailable'
    || step.reason === 'TooManyRequests' ? 'watch' : 'either';
}
