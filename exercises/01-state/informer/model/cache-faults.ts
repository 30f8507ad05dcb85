// Holds what an informer did after one step against its duties there, and says
// for each difference which rule it breaks.

import type { Key } from '#engine';
import { ENTRY, UNDER } from '../driver.ts';
import type { Deed } from '../driver.ts';
import { stateWords } from '../inputs.ts';
import type { Duty, Fault, Held, Notice, Scene } from '../model.ts';

const HANDLERS: readonly string[] = ['onAdd', 'onUpdate', 'onDelete'];

/** Finds a cache that is unlike the server's state while the informer rests. */
export function cacheFault(scene: Scene): Fault | undefined {
  const { duty: { before, after, step, hasListed }, deeds } = scene;
  const wanted = new Map([...after].map(([key, { version }]) =>
    [key, version]));
  const wrong = deeds.filter(([what]) => what === 'holds')
    .map(([, text]) => entriesIn(text, scene))
    .find((held) => held.size !== wanted.size
      || [...wanted].some(([key, version]) => held.get(key) !== version));
  if (wrong === undefined) return undefined;
  const isMiskeyed = [...wrong].some(([key, name]) =>
    (scene.states.get(name)?.key ?? key) !== key);
  const has = [...wrong].map(([key, name]) => {
    const words = nameWords(name, scene);
    return scene.states.get(name)?.key === key ? words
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
    rule: 'cache-equals-store', endsStory: true, look,
    expected: `the cache to hold ${heldWords(after)}`,
    happened: `it holds ${has.join(', ') || 'nothing'}`,
    call: [...before.keys()].some((key) => wrong.has(key) !== after.has(key))
      ? 'delete' : 'set',
  };
}

/** Finds a call of a handler that is too many, too few, or too early. */
export function noticeFault(scene: Scene): Fault | undefined {
  const { duty, deeds } = scene;
  const owed = [...duty.notices];
  for (const deed of deeds.filter(([what]) => HANDLERS.includes(what))) {
    const [handler, , ...names] = deed;
    const at = owed.findIndex((notice) => notice.handler === handler
      && notice.states.every(({ version }, i) => names[i] === version));
    if (at < 0) return oddCall(scene, deed, owed);
    const [notice] = owed.splice(at, 1);
    const early = earlyCall(scene, deed, notice!);
    if (early !== undefined) return early;
  }
  const [missing] = owed;
  return missing && {
    rule: 'reports-once', endsStory: true, call: missing.handler,
    expected: noticeWords(missing), look: lookFor(missing, duty),
    happened: 'no handler hears of that object',
  };
}

function oddCall(scene: Scene, deed: Deed, owed: readonly Notice[]): Fault {
  const { duty, states } = scene;
  const [handler, , ...names] = deed;
  const key = names.map((name) => states.get(name)?.key).find(Boolean);
  const isAbout = (notice: Notice): boolean =>
    key === undefined || notice.states[0]!.key === key;
  const meant = owed.find(isAbout);
  const isRepeat = meant === undefined && duty.notices.some(isAbout);
  return {
    rule: 'reports-once', endsStory: true, call: handler,
    expected: meant !== undefined ? noticeWords(meant)
      : `no ${isRepeat ? 'second ' : ''}call of a handler${
        key === undefined ? '' : ` for ${key}`}`,
    happened: `you call ${callWords(deed, scene)}`,
    look: meant !== undefined ? lookFor(meant, duty)
      : isRepeat ? 'how often you tell one change'
        : duty.step?.is === 'list'
          ? 'how you find out whether a listed object has changed'
          : 'what calls a handler although nothing has changed',
  };
}

/** Finds a handler that would read a state which is not to be seen. */
function earlyCall(
  scene: Scene, deed: Deed, { states }: Notice,
): Fault | undefined {
  const own = states[0]!.key;
  const { before, after } = scene.duty;
  const held = entriesIn(deed[1], scene);
  const keys = new Set([own, ...before.keys(), ...held.keys()]);
  const key = [...keys].find((each) =>
    held.get(each) !== after.get(each)?.version
    && (each === own || held.get(each) !== before.get(each)?.version));
  if (key === undefined) return undefined;
  const [wanted, found] = [after.get(key), held.get(key)];
  return {
    rule: 'reports-once', endsStory: true, call: deed[0],
    expected: `${callWords(deed, scene)} to find ${
      wanted === undefined ? `no ${key}` : stateWords(wanted)} in the cache`,
    happened: `it finds ${
      found === undefined ? `no ${key}` : nameWords(found, scene)}`,
    look: key === own ? 'which comes first, the cache or the handler'
      : 'what a handler sees while you take in a list',
  };
}

function lookFor({ handler, states }: Notice, duty: Duty): string {
  const { step, hasListed } = duty;
  if (step?.is !== 'list') {
    return `what you tell of an event of the type ${step?.is}`;
  }
  if (!hasListed) return 'what you tell of the first list';
  if (handler === 'onAdd') return 'an object that came in the gap';
  if (handler === 'onDelete') return 'an object that the list did not bring';
  return states[0]!.born === states[1]!.born
    ? 'an object that has changed in the gap'
    : 'an object that was deleted and made again in the gap, with another uid';
}

/** Finds a call of onSynced that is missing, too early, or too many. */
export function syncFault(scene: Scene): Fault | undefined {
  const { duty: { isFirstList, hasListed, after }, deeds } = scene;
  const [first, second] = deeds.filter(([what]) => what === 'onSynced');
  const fault = (expected: string, happened: string, look: string): Fault => ({
    rule: 'says-when-synced', endsStory: false, call: 'onSynced',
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
  const isEarly = !isFirstList || entriesIn(first[1], scene).size < after.size
    || deeds.slice(deeds.indexOf(first))
      .some(([what]) => HANDLERS.includes(what));
  return isEarly ? fault('onSynced once the first list is kept and told',
    'you call it before', 'what a controller would find if it began then')
    : undefined;
}

/** Gives the names of a cache's objects by their keys. */
function entriesIn(
  text: string | undefined, { states }: Scene,
): ReadonlyMap<Key, string> {
  return new Map((text ? text.split(ENTRY) : []).map((entry) => {
    const at = entry.lastIndexOf(UNDER);
    return at < 0 ? [states.get(entry)?.key ?? entry, entry]
      : [entry.slice(0, at), entry.slice(at + 1)];
  }));
}

function nameWords(name: string, { states }: Scene): string {
  const state = states.get(name);
  return state === undefined ? name : stateWords(state);
}

function callWords([handler, , ...names]: Deed, scene: Scene): string {
  const objects = names.map((name) => nameWords(name, scene));
  return `${handler}(${objects.join(', ')})`;
}

function noticeWords({ handler, states }: Notice): string {
  return `${handler}(${states.map(stateWords).join(', ')})`;
}

function heldWords(held: Held): string {
  return [...held.values()].map(stateWords).join(', ') || 'nothing';
}
