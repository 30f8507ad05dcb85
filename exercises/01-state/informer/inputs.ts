// Stories that each informer is played: every move alone and every two in a
// row, then long runs of one failure, then seeded mixtures.

import { ApiError, keyParts } from '#engine';
import type { ApiObject, Key, ResourceVersion } from '#engine';

/** One state of one object. Its version is its name within a story. */
export interface State {
  readonly key: Key;
  readonly version: ResourceVersion;
  /** Version at which the object was made; its uid follows from it. */
  readonly born: ResourceVersion;
  readonly generation: number;
  readonly isTerminating: boolean;
}

export type Reason = 'Expired' | 'Gone' | 'ServiceUnavailable'
  | 'TooManyRequests' | 'Timeout' | 'InternalError' | 'Forbidden'
  | 'NotFound';

/** Way in which a watch tells its failure. */
type Way = 'event' | 'thrown';

export type Step =
  | {
    readonly is: 'list';
    readonly states: readonly State[];
    readonly version: ResourceVersion;
  }
  | { readonly is: 'ADDED' | 'MODIFIED' | 'DELETED'; readonly state: State }
  | { readonly is: 'BOOKMARK'; readonly version: ResourceVersion }
  | { readonly is: 'end' }
  | { readonly is: 'failed list'; readonly reason: Reason }
  | { readonly is: 'failed watch'; readonly reason: Reason; readonly way: Way };

export type Story = readonly Step[];

/** Change of an object: its spec, its version alone, or a deletion that has
 *  only begun. */
type Edit = 'spec' | 'version' | 'terminating';

/** Store that notes what an informer is told of it. */
class Author {
  readonly steps: Step[] = [];
  readonly #states = new Map<Key, State>();
  #revision: number;
  /** True while changes become events; they do not before a list. */
  #isWatched = false;

  constructor(revision: number) {
    this.#revision = revision;
  }

  get keys(): readonly Key[] {
    return [...this.#states.keys()];
  }

  create(key: Key): void {
    const version = this.#next();
    this.#write('ADDED',
      { key, version, born: version, generation: 1, isTerminating: false });
  }

  edit(key: Key, edit: Edit = 'version'): void {
    const state = this.#states.get(key)!;
    this.#write('MODIFIED', {
      ...state, version: this.#next(),
      generation: state.generation + (edit === 'version' ? 0 : 1),
      isTerminating: state.isTerminating || edit === 'terminating',
    });
  }

  delete(key: Key): void {
    const state = { ...this.#states.get(key)!, version: this.#next() };
    this.#write('DELETED', state);
  }

  /** Answers a list, after writes to other kinds have raised the revision. */
  list(isReversed = false): void {
    const states = this.keys.toSorted().map((key) => this.#states.get(key)!);
    if (isReversed) states.reverse();
    this.steps.push({ is: 'list', states, version: this.#next() });
    this.#isWatched = true;
  }

  /** Sends a bookmark. Without writes to other kinds it repeats the version. */
  bookmark(hasMoved = true): void {
    const version = hasMoved ? this.#next() : String(this.#revision);
    this.steps.push({ is: 'BOOKMARK', version });
  }

  end(): void {
    this.steps.push({ is: 'end' });
  }

  failList(reason: Reason): void {
    this.steps.push({ is: 'failed list', reason });
  }

  failWatch(reason: Reason, way: Way): void {
    this.steps.push({ is: 'failed watch', reason, way });
    if (isExpiry(reason)) this.#isWatched = false;
  }

  #next(): ResourceVersion {
    this.#revision += 1;
    return String(this.#revision);
  }

  #write(is: 'ADDED' | 'MODIFIED' | 'DELETED', state: State): void {
    if (is === 'DELETED') this.#states.delete(state.key);
    else this.#states.set(state.key, state);
    if (this.#isWatched) this.steps.push({ is, state });
  }
}

export function isExpiry(reason: Reason): boolean {
  return reason === 'Expired' || reason === 'Gone';
}

export function statesIn(story: Story): readonly State[] {
  return story.flatMap((step) =>
    ('states' in step ? step.states : 'state' in step ? [step.state] : []));
}

/** Makes a new copy of a state: a Pod, or a Node if it has no namespace. */
export function objectOf(state: State): ApiObject {
  const { key, version, born, generation, isTerminating } = state;
  const names = keyParts(key);
  return {
    apiVersion: 'v1', kind: names.namespace === undefined ? 'Node' : 'Pod',
    metadata: {
      ...names, uid: `uid-${born}`, resourceVersion: version, generation,
      creationTimestamp: '2026-12-01T00:00:00Z', labels: { app: 'ferry' },
      annotations: { team: 'harbour' }, managedFields: [{ manager: 'kubectl' }],
      ...isTerminating && { deletionTimestamp: '2026-12-01T00:00:30Z' },
    },
    spec: { priority: generation },
    status: { phase: isTerminating ? 'Succeeded' : 'Running' },
  } as ApiObject;
}

/** Message of the recording watch-expired, with its versions. */
const TOO_OLD = 'too old resource version: 2 (5014)';

export function errorOf(reason: Reason): ApiError {
  return new ApiError(reason, reason === 'Expired' ? TOO_OLD : reason);
}

type Move = (author: Author) => void;
/** Gives a whole number below its argument. */
type Draw = (below: number) => number;

/** Two of these have the same name, and one begins as another does. */
const PODS = ['default/web', 'ferry/web', 'default/web-2', 'default/till'];
const NODES = ['node-1', 'node-10', 'node-2'];
const EDITS: readonly Edit[] = ['version', 'spec', 'terminating'];
const MIXTURES = 80;

const all = (...moves: readonly Move[]): Move => (author) =>
  moves.forEach((move) => move(author));
const times = (count: number, move: Move): Move =>
  all(...Array<Move>(count).fill(move));

/** Makes the first of the Pods that is not there. */
const create: Move = (author) => {
  const key = PODS.find((each) => !author.keys.includes(each));
  if (key !== undefined) author.create(key);
};
const onLast = (move: (author: Author, key: Key) => void): Move => (author) => {
  const key = author.keys.at(-1);
  if (key !== undefined) move(author, key);
};
const edit = (how: Edit): Move =>
  onLast((author, key) => author.edit(key, how));
const remove = onLast((author, key) => author.delete(key));
const removeAll: Move = (author) =>
  author.keys.forEach((key) => author.delete(key));
/** Leaves as many objects as there were. */
const swap = onLast((author, key) => {
  create(author);
  author.delete(key);
});
const list: Move = (author) => author.list();
const end: Move = (author) => author.end();
const bookmark: Move = (author) => author.bookmark();
const fail = (reason: Reason, way: Way): Move => (author) =>
  author.failWatch(reason, way);
const failList = (reason: Reason): Move => (author) => author.failList(reason);
const gap = (...moves: readonly Move[]): Move =>
  all(fail('Expired', 'event'), ...moves, list);

const PAIRED: readonly Move[] = [
  create, edit('version'), remove, bookmark, end,
  fail('ServiceUnavailable', 'thrown'), fail('TooManyRequests', 'event'),
  gap(), gap(create), gap(edit('version')), gap(remove),
  all(fail('Expired', 'thrown'), list),
];

const FURTHER: readonly Move[] = [
  edit('spec'), edit('terminating'), all(edit('terminating'), remove),
  all(remove, create), (author) => author.bookmark(false),
  fail('TooManyRequests', 'thrown'), fail('ServiceUnavailable', 'event'),
  fail('Timeout', 'thrown'), fail('InternalError', 'event'),
  fail('InternalError', 'thrown'), fail('Forbidden', 'thrown'),
  all(fail('Gone', 'event'), list), all(fail('Gone', 'thrown'), list),
  gap(remove, create), gap(edit('terminating')), gap(removeAll), gap(swap),
  gap(edit('spec')), gap(failList('ServiceUnavailable'), remove),
  gap(failList('TooManyRequests')), gap(failList('Expired')),
  fail('NotFound', 'thrown'), fail('Timeout', 'event'),
  gap(failList('NotFound')), gap(failList('Timeout'), create),
  gap(failList('Forbidden')), all(edit('spec'), gap(remove, create)),
  all(gap(remove), gap(create)), all(gap(removeAll), gap(create)),
];

/** Runs for informers that count, and give up or list after so many. */
const LONG: readonly Move[] = [
  times(12, end), times(12, fail('ServiceUnavailable', 'thrown')),
  times(12, fail('TooManyRequests', 'event')), times(12, gap()),
  gap(times(12, failList('ServiceUnavailable'))), times(12, bookmark),
  times(20, edit('version')),
];

/** Versions begin just below 10, so that texts of two lengths meet. */
function storyOf(...moves: readonly Move[]): Story {
  const author = new Author(6);
  all(...moves)(author);
  return author.steps;
}

function mixture(seed: number): Story {
  let state = seed;
  const draw: Draw = (below) => {
    state = (Math.imul(state, 1_103_515_245) + 12_345) >>> 0;
    return (state >>> 16) % below;
  };
  const keys = seed % 4 === 0 ? NODES : PODS;
  const author = new Author([2, 90, 990][draw(3)]!);
  const change = (): void => changeOne(author, keys[draw(keys.length)]!, draw);
  const relist = (): void => {
    for (let left = draw(6); left > 0; left -= 1) change();
    while (draw(4) === 0) author.failList('ServiceUnavailable');
    author.list(draw(2) === 0);
  };
  relist();
  for (let left = 4 + draw(8); left > 0; left -= 1) {
    const way = draw(2) === 0 ? 'event' : 'thrown';
    const moves = [
      change, change, change, change, bookmark, end, end,
      fail('ServiceUnavailable', way), fail('TooManyRequests', way),
      all(fail('Expired', way), relist), all(fail('Expired', way), relist),
    ];
    moves[draw(moves.length)]!(author);
  }
  author.end();
  return author.steps;
}

function changeOne(author: Author, key: Key, draw: Draw): void {
  // Draws beyond the edits are deletions.
  const how = EDITS[draw(EDITS.length + 2)];
  if (!author.keys.includes(key)) author.create(key);
  else if (how === undefined) author.delete(key);
  else author.edit(key, how);
}

function sizeOf(story: Story): number {
  return story.reduce((sum, step) =>
    sum + 2 + ('states' in step ? step.states.length : 0), 0);
}

/** Story that is played first and alone, and then beside all others. Who gets
 *  it right the first time only keeps something between calls. */
const TWICE = storyOf(create, create, list, create, edit('spec'), end, bookmark,
  fail('ServiceUnavailable', 'thrown'), gap(remove, edit('version')), remove,
  end);

let made: readonly Story[] | undefined;

/** Gives TWICE two times, and then the others, the smallest first. */
export function stories(): readonly Story[] {
  made ??= [TWICE, TWICE, ...[
    storyOf(list, create, end), storyOf(create, list),
    storyOf(create, create, list), storyOf(create, edit('terminating'), list),
    storyOf(list, end), storyOf(list, gap(create)), storyOf(list, gap()),
    storyOf(failList('ServiceUnavailable'), create, list, end),
    storyOf(failList('Forbidden'), failList('Timeout'), list),
    storyOf(times(12, failList('TooManyRequests')), create, list),
    ...[...PAIRED, ...FURTHER, ...LONG].map((move) =>
      storyOf(create, list, move, end)),
    ...[...PAIRED, ...FURTHER].map((move) =>
      storyOf(create, create, create, list, move, end, gap())),
    ...PAIRED.flatMap((first) => PAIRED.map((second) =>
      storyOf(create, create, list, first, second, end))),
    ...Array.from({ length: MIXTURES }, (_, i) => mixture(i + 1)),
  ].toSorted((a, b) => sizeOf(a) - sizeOf(b))];
  return made;
}

/** Steps that a message tells at most. */
const TOLD_MAX = 8;

/** Tells the first `count` steps of a story. */
export function storyWords(story: Story, count: number): string {
  if (count === 0) return 'at the start';
  const from = Math.max(0, count - TOLD_MAX);
  const told = story.slice(from, count).map(stepWords);
  return [...from > 0 ? [`${from} steps`] : [], ...told].join('; ');
}

function stepWords(step: Step): string {
  if (step.is === 'list') {
    const items = step.states.map(listedWords).join(', ') || 'nothing';
    return `list at ${step.version}: ${items}`;
  }
  if (step.is === 'end') return 'the watch ends';
  if (step.is === 'BOOKMARK') return `BOOKMARK at ${step.version}`;
  if ('state' in step) return `${step.is} ${listedWords(step.state)}`;
  const error = `${errorOf(step.reason).code} ${step.reason}`;
  if (step.is === 'failed list') return `the list throws ${error}`;
  return step.way === 'event' ? `ERROR ${error}` : `the watch throws ${error}`;
}

function listedWords(state: State): string {
  return stateWords(state) + (state.isTerminating ? ' (terminating)' : '');
}

/** Names a state by its key and version: 'default/web@7'. */
export function stateWords({ key, version }: State): string {
  return `${key}@${version}`;
}
