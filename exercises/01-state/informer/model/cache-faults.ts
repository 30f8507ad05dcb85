// Compares an informer's cache and handler calls after one step with the model,
// and names the rule that each difference breaks.

import type { Key } from '#engine';
import { ENTRY_SEPARATOR, KEY_SEPARATOR } from '../driver.ts';
import type { Action } from '../driver.ts';
import { describeState } from '../inputs.ts';
import type { Cache, Expectation, Fault, HandlerCall, PlayedStep }
  from '../model.ts';

const HANDLERS: readonly string[] = ['onAdd', 'onUpdate', 'onDelete'];

/** Finds a cache that differs from the server's state while the informer is
 *  idle. */
export function cacheFault(played: PlayedStep): Fault | undefined {
  const { want: { before, after, step, hasListed }, actions } = played;
  const wanted = new Map([...after].map(([key, { version }]) =>
    [key, version]));
  const wrong = actions.filter(([what]) => what === 'holds')
    .map(([, text]) => entriesIn(text, played))
    .find((held) => held.size !== wanted.size
      || [...wanted].some(([key, version]) => held.get(key) !== version));
  if (wrong === undefined) return undefined;
  const isMiskeyed = [...wrong].some(([key, name]) =>
    (played.states.get(name)?.key ?? key) !== key);
  const has = [...wrong].map(([key, name]) => {
    const words = describeName(name, played);
    return played.states.get(name)?.key === key ? words
      : `${words} under the key ${key}`;
  });
  const look = isMiskeyed ? 'the key under which you keep an object'
    : step?.is === 'list' ? (hasListed
      ? 'how you compare a later list with the cache'
      : 'what you do with the items of a list')
      : step !== undefined && /^[A-Z]/.test(step.is)
        ? `what you do with an event of the type ${step.is}`
        : 'what changes the cache although the server has told of no change';
  return {
    rule: 'cache-equals-store', endsScript: true, look,
    expected: `the cache to hold ${describeCache(after)}`,
    happened: `it holds ${has.join(', ') || 'nothing'}`,
    call: [...before.keys()].some((key) => wrong.has(key) !== after.has(key))
      ? 'delete' : 'set',
  };
}

/** Finds a handler call that is unexpected, missing or too early. */
export function handlerFault(played: PlayedStep): Fault | undefined {
  const { want, actions } = played;
  const owed = [...want.calls];
  for (const action of actions.filter(([what]) => HANDLERS.includes(what))) {
    const [handler, , ...names] = action;
    const at = owed.findIndex((call) => call.handler === handler
      && call.states.every(({ version }, i) => names[i] === version));
    if (at < 0) return unexpectedCall(played, action, owed);
    const [call] = owed.splice(at, 1);
    const early = earlyCall(played, action, call!);
    if (early !== undefined) return early;
  }
  const [missing] = owed;
  return missing && {
    rule: 'reports-once', endsScript: true, call: missing.handler,
    expected: describeWanted(missing), look: lookFor(missing, want),
    happened: 'no handler hears of that object',
  };
}

function unexpectedCall(
  played: PlayedStep, action: Action, owed: readonly HandlerCall[],
): Fault {
  const { want, states } = played;
  const [handler, , ...names] = action;
  const key = names.map((name) => states.get(name)?.key).find(Boolean);
  const isAbout = (call: HandlerCall): boolean =>
    key === undefined || call.states[0]!.key === key;
  const meant = owed.find(isAbout);
  const isRepeat = meant === undefined && want.calls.some(isAbout);
  return {
    rule: 'reports-once', endsScript: true, call: handler,
    expected: meant !== undefined ? describeWanted(meant)
      : `no ${isRepeat ? 'second ' : ''}call of a handler${
        key === undefined ? '' : ` for ${key}`}`,
    happened: `you call ${describeCall(action, played)}`,
    look: meant !== undefined ? lookFor(meant, want)
      : isRepeat ? 'how often you tell one change'
        : want.step?.is === 'list'
          ? 'how you find out whether a listed object has changed'
          : 'what calls a handler although nothing has changed',
  };
}

/** Finds a handler call during which the cache was in a state that handlers
 *  must not see. */
function earlyCall(
  played: PlayedStep, action: Action, { states }: HandlerCall,
): Fault | undefined {
  const own = states[0]!.key;
  const { before, after } = played.want;
  const held = entriesIn(action[1], played);
  const keys = new Set([own, ...before.keys(), ...held.keys()]);
  const key = [...keys].find((each) =>
    held.get(each) !== after.get(each)?.version
    && (each === own || held.get(each) !== before.get(each)?.version));
  if (key === undefined) return undefined;
  const [wanted, found] = [after.get(key), held.get(key)];
  return {
    rule: 'reports-once', endsScript: true, call: action[0],
    expected: `${describeCall(action, played)} to find ${
      wanted === undefined ? `no ${key}` : describeState(wanted)} in the cache`,
    happened: `it finds ${
      found === undefined ? `no ${key}` : describeName(found, played)}`,
    look: key === own ? 'which comes first, the cache or the handler'
      : 'what a handler sees while you take in a list',
  };
}

function lookFor({ handler, states }: HandlerCall, want: Expectation): string {
  const { step, hasListed } = want;
  if (step?.is !== 'list') {
    return `what you tell of an event of the type ${step?.is}`;
  }
  if (!hasListed) return 'what you tell of the first list';
  if (handler === 'onAdd') return 'an object that came in the gap';
  if (handler === 'onDelete') return 'an object that the list did not bring';
  return states[0]!.createdAt === states[1]!.createdAt
    ? 'an object that has changed in the gap'
    : 'an object that was deleted and made again in the gap, with another uid';
}

/** Finds a call of onSynced that is missing, too early or repeated. */
export function syncFault(played: PlayedStep): Fault | undefined {
  const { want: { isFirstList, hasListed, after }, actions } = played;
  const [first, second] = actions.filter(([what]) => what === 'onSynced');
  const fault = (expected: string, happened: string, look: string): Fault => ({
    rule: 'says-when-synced', endsScript: false, call: 'onSynced',
    expected, happened, look,
  });
  if (second !== undefined || (first !== undefined && hasListed)) {
    return fault('one call of onSynced', 'you call it again',
      'how you know that a list is the first');
  }
  if (first === undefined) {
    return isFirstList ? fault('a call of onSynced', 'there is none',
      'what follows the first list of each call of runInformer, even an empty '
      + 'one')
      : undefined;
  }
  const isEarly = !isFirstList || entriesIn(first[1], played).size < after.size
    || actions.slice(actions.indexOf(first))
      .some(([what]) => HANDLERS.includes(what));
  return isEarly ? fault('onSynced once the first list is kept and told',
    'you call it before', 'what a controller would find if it began then')
    : undefined;
}

/** Parses a serialized cache into a map from key to version. An unknown object
 *  has a description in place of its version. */
function entriesIn(
  text: string | undefined, { states }: PlayedStep,
): ReadonlyMap<Key, string> {
  return new Map((text ? text.split(ENTRY_SEPARATOR) : []).map((entry) => {
    const at = entry.lastIndexOf(KEY_SEPARATOR);
    return at < 0 ? [states.get(entry)?.key ?? entry, entry]
      : [entry.slice(0, at), entry.slice(at + 1)];
  }));
}

function describeName(name: string, { states }: PlayedStep): string {
  const state = states.get(name);
  return state === undefined ? name : describeState(state);
}

function describeCall(
  [handler, , ...names]: Action, played: PlayedStep,
): string {
  const objects = names.map((name) => describeName(name, played));
  return `${handler}(${objects.join(', ')})`;
}

function describeWanted({ handler, states }: HandlerCall): string {
  return `${handler}(${states.map(describeState).join(', ')})`;
}

function describeCache(held: Cache): string {
  return [...held.values()].map(describeState).join(', ') || 'nothing';
}
