// Runs the learner's candidate through a script without a cluster, and records
// its calls in a transcript. Each script has its own clock. For every
// millisecond of simulated cluster time, that clock jumps ahead to the next
// timer or response.

import { ApiError } from '#engine';
import type { ComponentContext, Millis } from '#engine';
import { deepFreeze, describeThrown, runInLockstep, withinCase } from '#kit';
import type { TimedCase } from '#kit';
import type { Context, Learner, Lease, Patience } from './contract.ts';
import { FIELDS, Server, TIMEOUT_MS } from './driver/server.ts';
import type { Request } from './driver/server.ts';
import { identityIn, keyIn, scripts, seededRandom } from './inputs.ts';
import type { Script } from './inputs.ts';

/** One transcript entry: the cluster's time, the script's time, and what the
 *  candidate did. 'hears' means that it received a response. */
export type Call = readonly [
  step: Millis, at: Millis,
  what: Request | 'hears' | 'start' | 'stop' | 'returns' | 'throws' | 'spins'
    | 'over',
  error?: string,
];

/** Limits on the recorded output and the number of timer steps in one test
 *  script. A correct candidate stays within them, even if it polls its clock
 *  every 50 ms. */
export const TRANSCRIPT_MAX = 14_000;
const STEPS_MAX = 5_000;
const TEXT_MAX = 100;
const DEFAULT_TIMEOUT_MS = 10_000;

/** Runs the learner's candidate in every script and returns the transcripts. */
export async function runScripts(
  learner: Learner, ctx: ComponentContext,
): Promise<string[]> {
  const drivers = scripts().map((script, i) => new Driver(learner, script, i));
  await runInLockstep(drivers, ctx);
  return drivers.map(({ transcript }) => transcript);
}

interface Timer {
  readonly at: Millis;
  readonly turn: () => void;
}

/** Runs the learner's `lead` in one test script, with a fake clock, a fake
 *  Lease client and fake `work` callbacks. */
class Driver implements TimedCase {
  readonly #learner: Learner;
  readonly #script: Script;
  readonly #index: number;
  readonly #server: Server;
  readonly #calls: string[] = [];
  readonly #timers = new Set<Timer>();
  /** Characters left in the transcript. The budget depends on the script's
   *  duration, so that all transcripts fit into one ConfigMap. */
  #room: number;
  #steps = 0;
  #step: Millis = 0;
  #now: Millis = 0;

  constructor(learner: Learner, script: Script, index: number) {
    this.#learner = learner;
    this.#script = script;
    this.#index = index;
    this.#server = new Server(script);
    this.#room = Math.min(script.ends / 8 + 500, TRANSCRIPT_MAX - 1_000);
  }

  get transcript(): string {
    return `[${this.#calls.join()}]`;
  }

  begin(step: Millis): void {
    this.#step = step;
    const script = this.#script;
    const work = {
      start: () => this.#note('start'), stop: () => this.#note('stop'),
    };
    const run = async (): Promise<void> => this.#learner.lead(
      keyIn(script), identityIn(script), work, this.#context());
    withinCase(this.#index, run).then(
      () => this.#note('returns'),
      (error: unknown) => this.#note('throws', cut(describeThrown(error))),
    );
  }

  /** Delivers the next timer or response. Returns false once the script is
   *  over. */
  advance(step: Millis): boolean {
    this.#step = step;
    this.#steps += 1;
    let next: Timer | undefined;
    for (const due of this.#timers) {
      if (next === undefined || due.at < next.at) next = due;
    }
    const at = next === undefined ? Infinity
      : Math.max(this.#now, this.#server.thawed(Math.ceil(next.at)));
    const isSpinning = this.#steps > STEPS_MAX;
    this.#now = Math.min(at, this.#script.ends);
    if (next === undefined || at > this.#now || isSpinning || this.#room < 0) {
      this.#note(isSpinning ? 'spins' : 'over');
      this.#room = -1;
      return false;
    }
    this.#timers.delete(next);
    try {
      withinCase(this.#index, next.turn);
    } catch (error) {
      this.#note('throws', cut(describeThrown(error)));
    }
    return true;
  }

  #context(): Context {
    const { seed } = this.#script;
    const origin = seed % 3 === 1 ? 0 : 7_200_000;
    const after = (ms: Millis, turn: () => void): { cancel(): void } => {
      const due = { at: this.#now + wholeMs(ms), turn };
      this.#timers.add(due);
      return { cancel: () => void this.#timers.delete(due) };
    };
    return {
      client: {
        leases: {
          get: (key, options) => this.#send(options, key === keyIn(this.#script)
            ? { verb: 'get' } : { verb: 'get', odd: 'the key' }),
          create: (lease, options) =>
            this.#send(options, this.#summarize('create', lease)),
          update: (lease, options) =>
            this.#send(options, this.#summarize('update', lease)),
        },
      },
      clock: {
        now: () => origin + this.#now,
        microDate: () => this.#server.dateAt(this.#now),
        sleep: (ms) => new Promise((resolve) => after(ms, resolve)),
        after,
      },
      random: { next: seededRandom(seed) },
      // Discard the log, because the interleaved lines of hundreds of
      // candidates would be useless.
      log: () => {},
    };
  }

  #send(options: Patience | undefined, short: Request): Promise<Lease> {
    const ms = wholeMs(options?.timeoutMs ?? DEFAULT_TIMEOUT_MS);
    const request = ms === TIMEOUT_MS ? short : { ...short, ms };
    this.#note(request);
    const { at, lease, reason } = this.#server.serve(this.#now, request);
    return new Promise((resolve, reject) => {
      const turn = (): void => {
        this.#note('hears');
        // Respond with a copy, as a real server would.
        if (reason === undefined) resolve(deepFreeze(copyOf(lease)!));
        else {
          const definite = reason !== 'Timeout';
          reject(new ApiError(reason, reason, { definite }));
        }
      };
      // Deliver a response before any timer that is due at the same instant.
      this.#timers.add({ at: at - 0.5, turn });
    });
  }

  #summarize(verb: 'create' | 'update', given: unknown): Request {
    const lease = (copyOf(given) ?? {}) as Partial<Lease>;
    const on = lease.metadata?.resourceVersion;
    const request = { verb, ...on !== undefined && { on: cut(String(on)) } };
    const basis = this.#server.basisOf(request);
    if (basis === undefined) return request;
    const set: Record<number, unknown> = {};
    for (const [i, field] of FIELDS.entries()) {
      const value = lease.spec?.[field];
      if (value === basis.spec[field]) continue;
      set[i] = typeof value === 'number' || value === undefined
        ? value ?? null : cut(String(value));
    }
    const odd = otherChange(basis, lease);
    return { ...request, set, ...odd !== undefined && { odd } };
  }

  #note(what: Call[2], ...error: [string?]): void {
    if (this.#room < 0) return;
    const text = JSON.stringify([this.#step, this.#now, what, ...error]);
    this.#room -= text.length + 1;
    this.#calls.push(text);
  }
}

/** Names the first field that a Lease write changed unexpectedly, meaning any
 *  field other than the five spec fields in `FIELDS`. */
function otherChange(basis: Lease, lease: Partial<Lease>): string | undefined {
  for (const part of ['metadata', 'spec'] as const) {
    const [ours, theirs] = [basis[part], Object(lease[part]) as object];
    const name = Object.keys({ ...ours, ...theirs }).find((each) =>
      each !== 'uid' && !FIELDS.some((field) => field === each)
      && JSON.stringify(Reflect.get(ours, each))
        !== JSON.stringify(Reflect.get(theirs, each)));
    if (name !== undefined) return cut(`${part}.${name}`);
  }
  return (['kind', 'apiVersion'] as const)
    .find((name) => lease[name] !== basis[name]);
}

function copyOf<T>(value: T): T {
  return JSON.parse(JSON.stringify(value ?? null)) as T;
}

function wholeMs(ms: unknown): Millis {
  return Math.min(Math.ceil(Math.max(Number(ms), 0)) || 0, 1e9);
}

function cut(text: string): string {
  return text.slice(0, TEXT_MAX);
}
