// Builds the timeline lanes for comparing the learner's run with the reference
// solution's run. A grading result holds only a one-line description of each
// step, so the lanes are parsed from those descriptions.
import type { PairedStep } from '../../grader/verdict/verdict.ts';
import type {
  Fill, LaneEvent, MarkedLanes, ObjectBar,
} from '../widgets/player/data.ts';

export type Side = 'yours' | 'reference';

const FOLD_MS = 1_500;
const ACTORS_MAX = 5;
/** The travel time to assume when drawing a message, because steps only record
 *  when a message arrived. */
const SLANT_MS = 1;
/** How many steps the timeline shows after the learner's first wrong step. The
 *  table of steps shows more. */
const AFTER = 2;
/** The most characters of an object name that fit beside a timeline lane. */
const NAME_MAX = 15;

/** The API server's lane. It receives all writes and is the only lane that is
 *  drawn as holding state. */
const STORE = 'kube-apiserver';

/** Returns a lane's label as the player shows it, such as 'scheduler' or
 *  'kubelet/node-1'. */
export function laneName(actor: string): string {
  return actor.replace(/^(kube-|controllers\/)/, '')
    .replace(/^shim\//, 'containers/');
}

/** Returns a lane's label without the '-controller' suffix, to save space. */
function shortLaneName(actor: string): string {
  return laneName(actor).replace(/-controller$/, '');
}

/** Strips the component's name from the start of a step's description. */
export function textOf({ actor }: PairedStep, text: string): string {
  return text.startsWith(`${actor} `) ? text.slice(actor.length + 1) : text;
}

function anyTextOf(step: PairedStep): string {
  return textOf(step, step.yours ?? step.reference ?? '');
}

/** Returns the timeline lane for a step. A fault, such as 'world crash node-2',
 *  goes on the lane of the node or component that it hits. */
function laneOf(step: PairedStep): string {
  if (step.kind !== 'fault') return step.actor;
  return anyTextOf(step).split(' ')[1] ?? step.actor;
}

/** The lane order: kubectl, the API server, the learner's component, then all
 *  others. */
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

/** Picks the components that get a timeline lane: the API server, the learner's
 *  component (`own`) and those most involved in faults or in differences from
 *  the reference solution. */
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

/** Returns a short arrow label for a write: its effect, such as 'Unknown' or
 *  'taint', or else its action, such as 'created' or 'create 409'. */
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

/** Returns the object that a step refers to, such as 'pod/web'. */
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

/** An object's state from a given time on. `fill` is absent once the object is
 *  deleted. */
interface State {
  readonly from: number;
  readonly fill?: Fill;
  readonly label: string;
}

/** Parses an object's new state from a step's description. Returns an empty
 *  list if the description does not give one. */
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

/** Returns the sequence of an object's states in the learner's run or the
 *  reference solution's run, as selected by `side`. */
function statesOf(
  steps: readonly PairedStep[], object: string, side: Side,
): State[] {
  const states: State[] = [];
  for (const step of steps) {
    const text = textOf(step, step[side] ?? '');
    for (const state of stateAfter(step.at, object, text)) {
      // A terminating object stays Terminating until it is deleted.
      const isEnding = states.at(-1)?.fill === 'terminating';
      if (!isEnding || state.fill === undefined) states.push(state);
    }
  }
  return states;
}

/** Builds the timeline bar that shows the states of the object involved in the
 *  learner's first wrong step. The object's initial state comes from earlier
 *  steps. If they do not mention it, that part of the bar has no label. */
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

/** Returns the steps to draw on the timeline, starting at the last injected
 *  fault before the learner's first wrong step. Anything earlier does not help
 *  to explain the difference from the reference solution. */
function drawnSteps(steps: readonly PairedStep[]): readonly PairedStep[] {
  const wrong = steps.findIndex(({ isFirstWrong }) => isFirstWrong);
  if (wrong === -1) return steps;
  const fault = steps.slice(0, wrong + 1)
    .findLastIndex(({ kind }) => kind === 'fault');
  // Include all faults that were injected at the same time.
  const first = steps.findIndex((step) => (
    step.kind === 'fault' && step.at === steps[fault]?.at
  ));
  return steps.slice(Math.max(0, first), wrong + 1 + AFTER);
}

/** If the learner's first wrong step is a successful API request, finds the
 *  write that it caused. The timeline omits that write, because the request
 *  already has an arrow. */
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

/** Builds the timeline lanes for the learner's run or the reference solution's
 *  run, as selected by `side`. Both get the same list of times, so they are
 *  drawn to the same scale. */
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
