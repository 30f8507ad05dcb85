// Checks an etcd that contains learner code against a shadow: a built-in etcd
// that receives the same inputs. Every component and the simulation's event log
// trust etcd, so the learner's etcd must never output anything that the shadow
// would not.
// Upstream: no equivalent. Real etcd members compare hashes of their stores
// instead.

import type { Effect, Input, RealmEnd, Turn } from '../kernel/protocol.ts';

/** The message that is logged when a component is stopped because it behaved
 *  differently from its shadow (the built-in implementation). */
export const UNLIKE_TWIN = 'stopped: it has not done what the engine\'s own '
  + 'does in its place';

/** Runs a learner's etcd, `given`, in lockstep with its shadow, the built-in
 *  `twin`, which must be synchronous. `given` may additionally log, set timers
 *  and call the API server. Any other difference stops it, and discards all of
 *  its output for the current input except log lines. */
export function withShadow(given: RealmEnd, twin: RealmEnd): RealmEnd {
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

/** Compares the `effects` (outgoing messages, timers and so on) of a learner's
 *  etcd with those of the built-in etcd, `wanted`. Returns `effects`, with each
 *  match replaced by the built-in version, or undefined if an effect is missing
 *  or not allowed. */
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

/** Compares two values as JSON, ignoring the order of fields. */
function isAlike(one: unknown, other: unknown): boolean {
  const [ours, theirs] = [asSent(one), asSent(other)];
  if (ours === theirs) return true;
  if (!isObject(ours) || !isObject(theirs)) return false;
  if (Array.isArray(ours) !== Array.isArray(theirs)) return false;
  return Object.keys(ours).every((name) => isAlike(ours[name], theirs[name]))
    && Object.keys(theirs).every((name) =>
      Object.hasOwn(ours, name) || theirs[name] === undefined);
}

/** Applies the value's `toJSON` method, if it has one, as serialization
 *  would. */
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

/** Maps call and timer IDs between a learner's etcd and its shadow, the
 *  built-in etcd that runs next to it. Each assigns its own IDs, and the
 *  learner's may use more. */
class Ids {
  /** The built-in etcd's call and timer IDs, keyed by those of the learner's
   *  etcd. */
  readonly #twins = new Map<number, number>();
  #last = 0;

  /** Rewrites an input for the learner's etcd, such as a reply or a timer, with
   *  the built-in etcd's ID. Returns undefined if the built-in etcd made no
   *  matching call or timer. */
  forTwin(input: Input): Input | undefined {
    if (input.kind === 'unsent') return undefined;
    if (!('id' in input) || input.kind === 'serve' || input.kind === 'hangup') {
      return input;
    }
    const id = this.#twins.get(input.id);
    if (input.kind === 'timer') this.#twins.delete(input.id);
    return id === undefined ? undefined : { ...input, id };
  }

  /** Checks that a new call or timer has a higher ID than the previous one. A
   *  reused ID could route a reply to the wrong call. */
  isInOrder(effect: Effect): boolean {
    if (!takesId(effect)) return true;
    const isNew = effect.id > this.#last;
    this.#last = effect.id;
    return isNew;
  }

  /** Gives the built-in etcd's effect `ours` the ID of the learner's effect
   *  `given`, so that the two can be compared. */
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
