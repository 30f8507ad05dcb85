// One of two paired runs as the lanes that are drawn for it. What is drawn is
// read from the steps' one-line texts: a verdict holds nothing else.
import type { PairedStep } from '../../grader/verdict/verdict.ts';
import type {
  Fill, LaneEvent, MarkedLanes, ObjectBar,
} from '../widgets/player/data.ts';

export type Side = 'yours' | 'reference';

const FOLD_MS = 1_500;
const ACTORS_MAX = 5;
/** A message takes this long on the picture; texts have only arrivals. */
const SLANT_MS = 1;
/** So many steps are drawn after the first wrong one; the table has more. */
const AFTER = 2;
/** Beside small lanes a longer name has no room. */
const NAME_MAX = 15;

/** Where writes go, and the only lane that holds state. */
const STORE = 'kube-apiserver';

/** 'scheduler', 'keep-one', 'kubelet/node-1': as players call them. */
export function laneName(actor: string): string {
  return actor.replace(/^(kube-|controllers\/)/, '')
    .replace(/^shim\//, 'containers/');
}

/** Beside small lanes there is no room for what all controllers are. */
function shortLaneName(actor: string): string {
  return laneName(actor).replace(/-controller$/, '');
}

/** What was done, without who did it. */
export function textOf({ actor }: PairedStep, text: string): string {
  return text.startsWith(`${actor} `) ? text.slice(actor.length + 1) : text;
}

function anyTextOf(step: PairedStep): string {
  return textOf(step, step.yours ?? step.reference ?? '');
}

/** A fault lies on the lane of what it hits: 'world crash node-2'. */
function laneOf(step: PairedStep): string {
  if (step.kind !== 'fault') return step.actor;
  return anyTextOf(step).split(' ')[1] ?? step.actor;
}

/** clients, store, the learner's, the others in order of appearance. */
function rankOf(actor: string, own: string): number {
  if (actor === 'kubectl') return 0;
  if (actor === STORE) return 1;
  return actor === own ? 2 : 3;
}

const WEIGHTS = { firstWrong: 1_000, fault: 100, different: 3, equal: 1 };

function weightOf({ kind, isEqual, isFirstWrong }: PairedStep): number {
  if (isFirstWrong) return WEIGHTS.firstWrong;
  if (kind === 'fault') return WEIGHTS.fault;
  return isEqual ? WEIGHTS.equal : WEIGHTS.different;
}

/** The store and the learner's lane, then those with most to tell. */
function actorsOf(steps: readonly PairedStep[], own: string): string[] {
  const weights = new Map<string, number>();
  for (const step of steps) {
    const lane = laneOf(step);
    weights.set(lane, (weights.get(lane) ?? 0) + weightOf(step));
  }
  const others = [...weights.keys()]
    .filter((actor) => actor !== own && actor !== STORE)
    .sort((a, b) => weights.get(b)! - weights.get(a)!)
    .slice(0, ACTORS_MAX - 2);
  const inOrder = [...weights.keys()].filter((name) => others.includes(name));
  return [STORE, own, ...inOrder]
    .sort((a, b) => rankOf(a, own) - rankOf(b, own));
}

function refusalIn(text: string): string | undefined {
  return / ([45]\d\d) /.exec(text)?.[1];
}

const READY = /(?:^| )Ready=(\w+)/;

/** What a write says, in a word that has room beside an arrow: 'Unknown',
 *  'taint'; else what was done: 'created', 'create 409'. */
function labelOf(text: string): string {
  const refusal = refusalIn(text);
  const ready = READY.exec(text)?.[1];
  if (refusal === undefined) {
    if (ready === 'Unknown') return ready;
    if (ready !== undefined) return `Ready=${ready}`;
    if (text.includes(' +taint ')) return 'taint';
    if (text.includes(' -taint ')) return 'taint off';
  }
  const words = text.split(' ');
  const object = words.findIndex((word) => word.includes('/'));
  const what = words.slice(0, object === -1 ? 1 : object).join(' ');
  return [what, refusal ?? ''].join(' ').trim();
}

function kindOf(step: PairedStep, text: string): LaneEvent['kind'] {
  switch (step.kind) {
    case 'stored': return step.actor === STORE ? 'stored' : 'request';
    case 'request': return refusalIn(text) ? 'rejected'
      : / 2\d\d$/.test(text) ? 'request' : 'lost';
    case 'fault': return 'fault';
    default: return 'local';
  }
}

function eventOf(
  step: PairedStep, index: number, side: Side, own: string,
): LaneEvent | undefined {
  if (step[side] === undefined) return undefined;
  const what = textOf(step, step[side]);
  const kind = kindOf(step, what);
  const isSent = ['request', 'rejected', 'lost'].includes(kind);
  return {
    index, t: isSent ? step.at - SLANT_MS : step.at, arrives: step.at, kind,
    actor: laneOf(step), ...(isSent ? { to: STORE } : {}),
    label: labelOf(what), what, object: '', detail: '',
    isYours: side === 'yours' && step.actor === own,
  };
}

function foldsOf(steps: readonly PairedStep[]): MarkedLanes['folds'] {
  return steps.slice(1).flatMap(({ at }, index) => {
    const before = steps[index]?.at ?? at;
    return at - before < FOLD_MS ? []
      : [{ from: before, to: at - SLANT_MS, because: 'nothing that differs' }];
  });
}

/** What a step is about: 'pod/web'. */
export function objectOf(step: PairedStep): string | undefined {
  return objectIn(anyTextOf(step));
}

function objectIn(text: string): string | undefined {
  return text.split(' ').find((word) => /^[a-z]+\/./.test(word));
}

function fillOf(object: string, status: string): Fill {
  if (status === 'Unknown') return 'node-unknown';
  if (object.startsWith('node/')) {
    return status === 'True' ? 'node-ready' : 'node-not-ready';
  }
  return status === 'True' ? 'ready' : 'running';
}

function shortName(object: string): string {
  return object.length <= NAME_MAX ? object
    : `${object.slice(0, object.indexOf('/') + 1)}…${
      object.slice(object.indexOf('/') + 2 - NAME_MAX)}`;
}

/** `fill` is absent once the object is deleted. */
interface State {
  readonly from: number;
  readonly fill?: Fill;
  readonly label: string;
}

/** What an object is from a step on, where the step's text says so. */
function stateAfter(at: number, object: string, text: string): State[] {
  const status = READY.exec(text)?.[1];
  if (objectIn(text) !== object || refusalIn(text)) return [];
  if (text.startsWith('deleted ')) return [{ from: at, label: 'deleted' }];
  if (/^asked to delete | terminating\b/.test(text)) {
    return [{ from: at, fill: 'terminating', label: 'Terminating' }];
  }
  if (status !== undefined) {
    const label = status === 'Unknown' ? status
      : status === 'True' ? 'Ready' : 'not Ready';
    return [{ from: at, fill: fillOf(object, status), label }];
  }
  if (text.startsWith('bound ')) {
    return [{ from: at, fill: 'starting', label: 'bound' }];
  }
  return text.startsWith('created ')
    ? [{ from: at, fill: 'pending', label: 'created' }] : [];
}

/** What an object was in one run, one state after the other. */
function statesOf(
  steps: readonly PairedStep[], object: string, side: Side,
): State[] {
  const states: State[] = [];
  for (const step of steps) {
    const text = textOf(step, step[side] ?? '');
    for (const state of stateAfter(step.at, object, text)) {
      // Until it is gone it stays Terminating, whatever else changes.
      const isEnding = states.at(-1)?.fill === 'terminating';
      if (!isEnding || state.fill === undefined) states.push(state);
    }
  }
  return states;
}

/** The object of the first wrong step, as far as the texts tell its state. The
 *  steps before those that are drawn say what it was when the picture begins;
 *  where they do not, that is drawn without a word. */
function barsOf(
  all: readonly PairedStep[], side: Side, from: number, to: number,
): ObjectBar[] {
  const wrong = all.find(({ isFirstWrong }) => isFirstWrong);
  const object = wrong && objectOf(wrong);
  if (object === undefined) return [];
  const told = all.find((step) => (
    stateAfter(step.at, object, anyTextOf(step)).length > 0
  ));
  if (told === undefined) return [];
  const isNew = anyTextOf(told).startsWith('created ');
  const states: State[] = [
    ...(isNew ? [] : [{ from, fill: 'plain', label: '' } as const]),
    ...statesOf(all, object, side),
  ];
  const spans = states.flatMap(({ from: since, fill, label }, index) => {
    const until = Math.min(to, states[index + 1]?.from ?? to);
    return fill === undefined || until <= from ? []
      : [{ from: Math.max(from, since), to: until, fill, label }];
  });
  return [{ object: shortName(object), spans }];
}

/** From the last thing done to the cluster before it went wrong, because what
 *  both runs did before that explains nothing. */
function drawnSteps(steps: readonly PairedStep[]): readonly PairedStep[] {
  const wrong = steps.findIndex(({ isFirstWrong }) => isFirstWrong);
  if (wrong === -1) return steps;
  const fault = steps.slice(0, wrong + 1)
    .findLastIndex(({ kind }) => kind === 'fault');
  // Faults of one moment belong together.
  const first = steps.findIndex((step) => (
    step.kind === 'fault' && step.at === steps[fault]?.at
  ));
  return steps.slice(Math.max(0, first), wrong + 1 + AFTER);
}

/** The write that the marked request came to. Its arrow is the request's. */
function writeOf(
  steps: readonly PairedStep[], wrong: number,
): PairedStep | undefined {
  const asked = steps[wrong];
  if (asked?.kind !== 'request' || !/ 2\d\d$/.test(asked.yours ?? '')) {
    return undefined;
  }
  return steps.slice(wrong + 1).find((step) => step.kind === 'stored'
    && step.actor === asked.actor && objectOf(step) === objectOf(asked));
}

/** Both sides have every moment, so that they share one scale. */
export function sideLanes(
  all: readonly PairedStep[], side: Side, own: string,
): MarkedLanes {
  const steps = drawnSteps(all);
  const isYours = side === 'yours';
  const from = (steps[0]?.at ?? 0) - SLANT_MS;
  const to = Math.max(from + 1, ...steps.map(({ at }) => at));
  const moments = steps.flatMap(({ at }) => [at - SLANT_MS, at]);
  const wrong = steps.findIndex(({ isFirstWrong }) => isFirstWrong);
  const first = steps[wrong];
  const echo = isYours ? writeOf(steps, wrong) : undefined;
  return {
    title: isYours ? 'Your run' : 'The reference, same scenario, same seed',
    seed: '', from, to, zero: Math.min(0, from),
    lanes: actorsOf(steps, own).map((actor) => ({
      actor, label: shortLaneName(actor), isYours: isYours && actor === own,
      isStore: actor === STORE, silent: [],
    })),
    events: steps.flatMap((step, index) => (
      step === echo ? [] : eventOf(step, index, side, own) ?? []
    )),
    bars: barsOf(all, side, from, to),
    folds: foldsOf(steps),
    states: [],
    moments,
    firstWrong: wrong,
    ...(first === undefined ? {} : {
      wrongAt: first.at, wrongOn: laneOf(first),
    }),
  };
}
