// Turns the event log of the watch gap experiment into captioned steps. The
// steps compare the API server with the controller's cache before, during and
// after a disconnection.
import { isTerminating } from '../../../../engine/index.ts';
import type { EntryOf, JournalEntry } from '../../../../engine/index.ts';
import type { Experiment, Moment, Variant } from '../experiment.ts';
import { CONTROLLER, playGap } from './run.ts';
import type { GapRun, GapOptions } from './run.ts';

/** Maps Pod names to resourceVersions. */
export type PodVersions = Readonly<Record<string, number>>;

/** A change in the API server, or several consecutive changes of the same
 *  kind. */
export interface Change {
  readonly name: string;
  readonly what: 'born' | 'changed' | 'gone';
  /** The resourceVersion after the last of these changes. */
  readonly version: number;
  readonly times: number;
}

export interface GapScene {
  readonly store: PodVersions;
  /** Changes since the controller's first list. */
  readonly changes: readonly Change[];
  /** The resourceVersion up to which the API server has dropped its watch
   *  history. */
  readonly forgotten: number;
  readonly cache: PodVersions;
  /** The last resourceVersion that the controller has seen, or 0 before its
   *  first list. */
  readonly place: number;
  /** The controller's handler calls so far, such as 'onAdd web'. */
  readonly calls: readonly string[];
  /** How many of the handler calls in `calls` are new in this step. */
  readonly fresh: number;
  readonly line: 'whole' | 'list' | 'watch' | 'cut' | 'expired';
}

const WEATHERS: readonly (readonly [GapOptions, readonly string[]])[] = [
  [{ isCut: true, flood: 120 }, ['cut off,', 'and much happens']],
  [{ isCut: true, flood: 0 }, ['cut off,', 'and little happens']],
  [{ isCut: false, flood: 0 }, ['connected', 'all the time']],
];
const HEARD: Readonly<Record<string, string>> = {
  onAdd: 'is born', onUpdate: 'has changed', onDelete: 'is gone',
};

function put(copies: PodVersions, name: string, version?: number): PodVersions {
  const others = Object.entries(copies).filter(([each]) => each !== name);
  return Object.fromEntries(
    version === undefined ? others : [...others, [name, version]]);
}

function isAnswered(
  entry: JournalEntry, verb: string,
): entry is EntryOf<'request'> {
  return entry.kind === 'request' && entry.actor === CONTROLLER
    && entry.request.verb === verb && entry.code === 200;
}

function versionAsked({ request }: EntryOf<'request'>): number {
  return Number(request.options?.resourceVersion);
}

class Story {
  readonly moments: Moment<GapScene>[] = [];
  readonly #run: GapRun;
  #stretch = 'connected';
  #scene: GapScene = {
    store: {}, changes: [], forgotten: 0, cache: {}, place: 0, calls: [],
    fresh: 0, line: 'whole',
  };

  constructor(run: GapRun) {
    this.#run = run;
  }

  read(entry: JournalEntry): void {
    if (entry.kind === 'stored' && entry.resource === 'pods') {
      this.#stored(entry);
    } else if (entry.kind === 'fault') this.#fault(entry);
    else if (entry.kind === 'says' && entry.actor === CONTROLLER) {
      this.#called(entry.text);
    } else if (isAnswered(entry, 'list')) this.#listed(entry);
    else if (isAnswered(entry, 'watch')) this.#watched(entry);
  }

  tell(says: string, because: string, change: Partial<GapScene> = {}): void {
    const scene = { ...this.#scene, fresh: 0, ...change };
    this.#scene = scene;
    this.moments.push({ says, because, stretch: this.#stretch, scene });
  }

  #stored({ key, before, after, rv }: EntryOf<'stored'>): void {
    if (after !== undefined && isTerminating(after)) return;
    const name = key.slice(key.indexOf('/') + 1);
    const store = put(this.#scene.store, name, after && rv);
    const { changes, line, place } = this.#scene;
    if (place === 0) {
      this.#scene = { ...this.#scene, store };
      return;
    }
    const what = !before ? 'born' : after ? 'changed' : 'gone';
    const last = changes.at(-1);
    const isRepeat = last?.name === name && last.what === what;
    const times = isRepeat ? last.times + 1 : 1;
    if (isRepeat) this.moments.pop();
    const change: Change = { name, what, version: rv, times };
    const kept = isRepeat ? changes.slice(0, -1) : changes;
    const says = isRepeat ? `*${name}* changes ${times} times.`
      : `*${name}* ${what === 'changed' ? 'changes' : `is ${what}`}.`;
    this.tell(says, line === 'cut'
      ? 'The controller hears nothing, and does not know what it misses.'
      : `That is version ${rv}. The cache is behind for a moment.`,
    { store, changes: [...kept, change] });
  }

  #fault({ what }: EntryOf<'fault'>): void {
    const { place } = this.#scene;
    if (what === 'partition') {
      this.#stretch = 'cut off';
      this.tell('The line is cut.',
        `The controller keeps its cache, and its place: version ${place}.`,
        { line: 'cut' });
      return;
    }
    const oldest = /\((\d+)\)$/.exec(this.#run.refusal?.message ?? '')?.[1];
    if (oldest !== undefined) {
      this.tell('The API server has dropped its oldest changes.',
        `It keeps only recent ones: those after version ${oldest}.`,
        { forgotten: Number(oldest) });
    }
    this.#stretch = 'back';
    this.tell('The line is whole again.',
      'The old watch has ended long ago.', { line: 'whole' });
  }

  #listed({ index }: EntryOf<'request'>): void {
    // The event log does not record a list's resourceVersion, so take it from
    // the watch request that follows.
    const next = this.#run.entries.find((each): each is EntryOf<'request'> => (
      each.index > index && isAnswered(each, 'watch')));
    if (next === undefined) throw new Error('no watch follows the list');
    const place = versionAsked(next);
    const isFirst = this.#scene.place === 0;
    if (isFirst) {
      this.tell('A controller starts, and its cache is empty.',
        'It has to learn which Pods there are.');
    }
    this.tell(`It lists all Pods${isFirst ? '' : ' again'}, as they are at `
      + `version *${place}*.`, isFirst ? 'It keeps a copy of each.'
      : 'It compares them with its cache, and calls a handler for each '
        + 'difference.', { line: 'list', place });
  }

  #watched(entry: EntryOf<'request'>): void {
    const from = versionAsked(entry);
    const { refusal } = this.#run;
    if (refusal !== undefined && from < this.#scene.forgotten) {
      this.tell(`It asks for all changes after *${from}*, and is refused.`,
        `${refusal.code} Expired: “${refusal.message}”`, { line: 'expired' });
      return;
    }
    this.tell(`It watches: it asks for all changes after *${from}*.`,
      'The request stays open, and each change comes down it.',
      { line: 'watch' });
  }

  #called(text: string): void {
    const [handler = '', name = '', version] = text.split(' ');
    const { cache, calls, fresh, line } = this.#scene;
    const change = {
      calls: [...calls, `${handler} ${name}`],
      cache: put(
        cache, name, handler === 'onDelete' ? undefined : Number(version)),
    };
    if (line === 'list') {
      // Show the informer handler calls that a list request causes in the same
      // step as that request.
      const { says, because } = this.moments.pop()!;
      this.tell(says, because, { ...change, fresh: fresh + 1 });
      return;
    }
    this.tell(`The controller hears that *${name}* ${HEARD[handler]}.`,
      `Its cache follows, and its place moves on to ${version}.`,
      { ...change, fresh: 1, place: Number(version) });
  }
}

function variant(weather: GapOptions): Omit<Variant<GapScene>, 'chosen'> {
  const run = playGap(weather);
  const story = new Story(run);
  for (const entry of run.entries) story.read(entry);
  const { store, cache, changes, calls } = story.moments.at(-1)!.scene;
  const text = (copies: PodVersions): string =>
    Object.entries(copies).sort().join();
  if (text(store) !== text(cache)) {
    throw new Error(`the cache ends as ${text(cache)}, not ${text(store)}`);
  }
  const unheard = changes.find(({ name }) => (
    !calls.some((call) => call.endsWith(` ${name}`))))?.name;
  story.tell('The cache and the API server agree.', unheard === undefined
    ? 'The controller has heard of each change, in order.'
    : `The controller has never heard of ${unheard}, and never will.`);
  return {
    outcome: unheard === undefined ? 'hears all' : `misses ${unheard}`,
    isTrouble: unheard !== undefined, moments: story.moments,
  };
}

export function gap(): Experiment<GapScene> {
  return {
    name: 'gap',
    choices: [{
      legend: 'The controller is', options: WEATHERS.map(([, is]) => is),
    }],
    variants: WEATHERS.map(([weather], index) => (
      { chosen: [index], ...variant(weather) })),
  };
}
