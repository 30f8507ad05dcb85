// Holds a handed-in component against a twin of ours that gets the same turns.
// All components believe what etcd says, and the journal does, too, so nothing
// may come out of an etcd with foreign code that ours would not have said.
// Upstream: none; etcd's members compare hashes of their stores instead.

import type { Effect, Input, RealmEnd, Turn } from '../kernel/protocol.ts';

/** Line with which a component is stopped that differs from its twin. */
export const UNLIKE_TWIN = 'stopped: it has not done what the engine\'s own '
  + 'does in its place';

/** `twin` has to be synchronous. `given` may also log, keep timers and ask the
 *  API server, as every handed-in component may; any other difference stops
 *  it, and nothing of that turn is done but its log. */
export function twinned(given: RealmEnd, twin: RealmEnd): RealmEnd {
  const ids = new Ids();
  return {
    turn(turn: Turn) {
      const input = ids.forTwin(turn.input);
      const wanted = input === undefined ? []
        : twin.turn({ ...turn, held: [], input }) as readonly Effect[];
      const check = (effects: readonly Effect[]): readonly Effect[] =>
        agreed(effects, wanted, ids) ?? [
          ...effects.filter(({ kind }) => kind === 'say'),
          { kind: 'say', text: UNLIKE_TWIN }, { kind: 'stopped' },
        ];
      const effects = given.turn(turn);
      return effects instanceof Promise ? effects.then(check) : check(effects);
    },
    kill() {
      given.kill();
      twin.kill();
    },
  };
}

/** Gives the effects with the twin's own in place of their equals, or undefined
 *  if one is missing or is too many. */
function agreed(
  effects: readonly Effect[], wanted: readonly Effect[], ids: Ids,
): readonly Effect[] | undefined {
  const done: Effect[] = [];
  let next = 0;
  for (const effect of effects) {
    if (!ids.isInOrder(effect)) return undefined;
    const ours = wanted[next];
    const like = ours && ids.asGiven(ours, effect);
    if (like !== undefined && isAlike(like, effect)) {
      ids.pair(effect, ours!);
      done.push(like);
      next += 1;
    } else if (isOwnAffair(effect) && !ids.isShared(effect)) done.push(effect);
    else return undefined;
  }
  return next === wanted.length ? done : undefined;
}

function isOwnAffair(effect: Effect): boolean {
  if (effect.kind === 'call' || effect.kind === 'send') {
    return effect.to === 'api';
  }
  return ['say', 'timer', 'cancel', 'close', 'mayWait', 'unhandled']
    .includes(effect.kind);
}

/** Compares as JSON does, in any order of fields. */
function isAlike(one: unknown, other: unknown): boolean {
  const [ours, theirs] = [asSent(one), asSent(other)];
  if (ours === theirs) return true;
  if (!isObject(ours) || !isObject(theirs)) return false;
  if (Array.isArray(ours) !== Array.isArray(theirs)) return false;
  return Object.keys(ours).every((name) => isAlike(ours[name], theirs[name]))
    && Object.keys(theirs).every((name) =>
      Object.hasOwn(ours, name) || theirs[name] === undefined);
}

/** Gives what a port makes of a value that has its own way into text. */
function asSent(value: unknown): unknown {
  const toJSON = isObject(value) ? value['toJSON'] : undefined;
  return typeof toJSON === 'function' ? toJSON.call(value) : value;
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}

type Numbered = Extract<Effect | Input, { readonly id: number }>;

function takesId(effect: Effect): effect is Extract<Effect, Numbered> {
  return effect.kind === 'call' || effect.kind === 'timer';
}

function namesId(effect: Effect): effect is Extract<Effect, Numbered> {
  return effect.kind === 'cancel' || effect.kind === 'close'
    || effect.kind === 'mayWait';
}

/** Numbers of calls and timers. Each realm counts its own, and the given one
 *  has more of them. */
class Ids {
  /** Twin's numbers, by those of the given realm. */
  readonly #twins = new Map<number, number>();
  #last = 0;

  /** Gives undefined for an input that concerns the given realm alone. */
  forTwin(input: Input): Input | undefined {
    if (input.kind === 'unsent') return undefined;
    if (!('id' in input) || input.kind === 'serve' || input.kind === 'hangup') {
      return input;
    }
    const id = this.#twins.get(input.id);
    if (input.kind === 'timer') this.#twins.delete(input.id);
    return id === undefined ? undefined : { ...input, id };
  }

  /** Refuses a number that comes again: it would lead one's answer to the
   *  other. */
  isInOrder(effect: Effect): boolean {
    if (!takesId(effect)) return true;
    const isNew = effect.id > this.#last;
    this.#last = effect.id;
    return isNew;
  }

  /** Renumbers an effect of the twin as `given` would have it. */
  asGiven(ours: Effect, given: Effect): Effect | undefined {
    if (takesId(ours) && takesId(given)) return { ...ours, id: given.id };
    if (!namesId(ours) || !namesId(given)) return ours;
    return this.#twins.get(given.id) === ours.id
      ? { ...ours, id: given.id } : undefined;
  }

  pair(given: Effect, ours: Effect): void {
    if (takesId(given) && takesId(ours)) this.#twins.set(given.id, ours.id);
  }

  isShared(effect: Effect): boolean {
    return namesId(effect) && this.#twins.has(effect.id);
  }
}
