// Makes figures of a run that goes on: the last thing that happened, and what
// there is now. It costs as little after hours as it does at the beginning.
import type { JournalEntry } from '../../../engine/index.ts';
import { StripReader } from '../requests/strip-reader.ts';
import { AskReader } from './asks.ts';
import type {
  Ask, Change, FigureData, Step, Thing,
} from './figure.ts';
import { isAbove, stepOf } from './figure-of.ts';
import { Ground } from './ground.ts';

/** Time for which requests are remembered. */
const REMEMBERED_MS = 60_000;
/** Foresight of a live run, in which nobody knows what will come. */
const UNKNOWN = {
  imageUntil: () => undefined, startAfter: () => undefined,
};

export interface LiveOptions {
  /** Components above the counter at first. */
  readonly people: readonly string[];
  readonly yours?: string;
}

export class LiveFigure {
  readonly #options: LiveOptions;
  readonly #ground: Ground;
  readonly #things = new Map<string, Thing>();
  /** Things that the last step has changed, as they were before it. */
  #old = new Map<string, Thing | undefined>();
  readonly #people: string[];
  readonly #askReader = new AskReader();
  #asks: Ask[] = [];
  readonly #stripReader = new StripReader();
  #step: Step | undefined;
  /** Cards that lie there for the last step alone. */
  #passing: string | undefined;
  /** Set while the last data lack something. */
  hasNews = true;

  constructor(options: LiveOptions) {
    this.#options = options;
    this.#people = [...options.people];
    this.#ground = new Ground(
      (name, thing) => this.#put(name, thing), { ahead: UNKNOWN },
    );
  }

  /** Reads an entry; to be called with each one of a run, in order. `isTold`:
   *  whether it is a step of the story. */
  note(entry: JournalEntry, isTold: boolean): void {
    if (isTold) this.#begin();
    this.#stripReader.read(entry);
    const ask = this.#askReader.read(entry);
    if (ask !== undefined) {
      const since = entry.at / 1_000 - REMEMBERED_MS;
      this.#asks = [...this.#asks.filter(([sent]) => sent > since), ask];
      this.hasNews = true;
    }
    const passing = this.#ground.read(entry, isTold);
    if (!isTold) return;
    this.#passing = passing;
    this.#step = stepOf(entry, {
      yours: this.#options.yours, away: this.#ground.away,
      wasFrozen: this.#ground.wasFrozen,
    });
    const { who, travel } = this.#step;
    if (travel !== 'fault' && isAbove(who) && !this.#people.includes(who)) {
      this.#people.push(who);
    }
    this.hasNews = true;
  }

  /** Two steps: what there was, and the last one. */
  data(): FigureData {
    this.hasNews = false;
    const step = this.#step ?? {
      index: -1, t: 0, says: 'The cluster has started.', travel: 'alone',
      who: '', doing: '', because: 'Nobody has asked for anything yet.',
    };
    const changes: Change[] = [];
    for (const [name, thing] of this.#things) {
      if (!this.#old.has(name)) changes.push([0, name, thing]);
    }
    for (const [name, thing] of this.#old) {
      if (thing !== undefined) changes.push([0, name, thing]);
    }
    for (const name of this.#old.keys()) {
      changes.push([1, name, this.#things.get(name) ?? null]);
    }
    const { yours } = this.#options;
    const strips = this.#stripReader.soFar();
    return {
      people: this.#people, steps: [{ ...step, who: '' }, step], changes,
      stretches: [[0, 'now']],
      ...(yours === undefined ? {} : { yours }),
      ...(this.#asks.length === 0 ? {} : { asks: this.#asks }),
      ...(strips === undefined ? {} : { strips }),
    };
  }

  #begin(): void {
    this.#old = new Map();
    if (this.#passing !== undefined) this.#put(this.#passing, null);
    this.#passing = undefined;
  }

  #put(name: string, thing: Thing | null): void {
    if (!this.#old.has(name)) this.#old.set(name, this.#things.get(name));
    this.#things.delete(name);
    if (thing !== null) this.#things.set(name, thing);
    this.hasNews = true;
  }
}
