// Which line of the learner's made the wrong step, and what the names there
// stood for at that moment: read out of a run that was played with probes.

import type { EntryOf, JournalEntry } from '@clusterwright/engine';
import type { Failure, Run } from '../kit/check.ts';
import type { Lens, OtherLine } from '../verdict/verdict.ts';

/** As grader/sandbox/probe.ts says it. */
interface Place {
  readonly line: number;
  /** The first line of its function. */
  readonly of: number;
  readonly values: readonly (readonly [string, string])[];
  readonly result?: string;
}

interface Said extends Place {
  readonly asked?: number;
  /** Methods that the statement calls. */
  readonly calls: readonly string[];
  /** Its function was over then. */
  readonly isEnd?: boolean;
  /** Where the function was called. */
  readonly by?: Place;
  /** How a function ended that it had called for what it has in hand. */
  readonly from?: Place;
}

/** A lens without the lines' text, which only the judge has. */
export type FoundLens = Omit<Lens, 'code' | 'other'>
  & { readonly other?: Omit<OtherLine, 'code'> };

/** By check, the line that led to its failure, where there is one. */
export type Lenses = ReadonlyMap<string, FoundLens>;

/** The line that a failure names: an error was thrown there. */
const NAMED = /\([\w-]+\.ts:(\d+)\)/;
const CODE_MAX = 100;
const MARK = '\u0001';

/** Undefined if no line of the learner's had run by then. */
export function lensOf(run: Run, failure: Failure): FoundLens | undefined {
  const { asked, entries, isOrder, part } = failure;
  if (part !== undefined) return partOf(run, asked, part);
  if (asked !== undefined) return found(answering(run, failure), { isOrder });
  // What no timeline shows is no step of a line's.
  if (entries?.length === 0) return undefined;
  const known = shownBy(run, failure);
  if (known !== undefined) return found(known);
  const call = callBehind(run, entries?.[0]);
  const said = saidIn(run, call?.at ?? failure.at * 1000);
  const made = call && madeBy(call, said);
  if (made !== undefined) {
    return found(made, { isOrder, isGiven: call?.isGiven ?? false });
  }
  const { at } = said.at(-1) ?? {};
  const last = said.filter((each) => each.at === at);
  return found(last.findLast(({ isEnd, by }) => isEnd && by === undefined)
    ?? last.findLast(({ isEnd }) => isEnd) ?? last.at(-1));
}

/** Where an error was thrown, or what was left alone. */
function shownBy(
  run: Run, { at, happened, about = [] }: Failure,
): Moment | undefined {
  const [, named] = NAMED.exec(happened) ?? [];
  return saidIn(run, at * 1000).findLast(({ line, isEnd, values }) =>
    line === Number(named) || (isEnd && about.some((name) =>
      values.some(([, value]) => value.includes(name)))));
}

function answering(
  run: Run, { asked, like, step }: Failure,
): Moment | undefined {
  const said = saidIn(run, (step?.at ?? Infinity) * 1000);
  const about = (question: number | undefined): Moment[] =>
    said.filter((each) => question !== undefined && each.asked === question);
  if (step === undefined) return decided(about(asked), about(like));
  const all = about(asked);
  return all.findLast(({ calls }) => calls.includes(step.call)) ?? all.at(-1);
}

/** Finds who returned one part of an answer, or the line that returned all. */
function partOf(
  run: Run, asked: number | undefined, part: string,
): FoundLens | undefined {
  const ends = saidIn(run, Infinity)
    .filter((each) => each.asked === asked && each.isEnd);
  const source = ends.find(({ result }) => result === part);
  if (source !== undefined) return found(source);
  const last = ends.at(-1);
  return last && lensOn(last, last.at, undefined, false);
}

type Moment = Said & { readonly at: number };

function saidIn(run: Run, until: number): Moment[] {
  return run.of('says').filter(({ actor, at, text }) =>
    actor === run.actor && at <= until && text.startsWith(MARK))
    .flatMap(({ at, text }) => readSaid(text).map((each) => ({ ...each, at })));
}

/** Beside the line stands what explains it best: where a wrong value came from,
 *  or who called the function. */
function found(
  said: Moment | undefined, { isOrder, isGiven = true }: Blame = {},
): FoundLens | undefined {
  if (said === undefined) return undefined;
  const { at, by, from } = said;
  if (isOrder && by !== undefined) return lensOn(by, at, said, false);
  const isCaller = by !== undefined && (from === undefined || !isGiven);
  return lensOn(said, at, isCaller ? by : from, isCaller);
}

interface Blame {
  /** The step came in the wrong order, which its function's caller chose. */
  readonly isOrder?: boolean | undefined;
  /** The step was given a wrong value. */
  readonly isGiven?: boolean | undefined;
}

function lensOn(
  { line, values, result }: Place, at: number,
  other: Place | undefined, isCaller: boolean,
): FoundLens {
  const gave = (text: string | undefined) =>
    (text === undefined ? {} : { result: text });
  return {
    line, at: at / 1000,
    values: values.map(([name, value]) => ({ name, value })),
    ...gave(result),
    ...other && {
      other: { line: other.line, isCaller, ...gave(other.result) },
    },
  };
}

/** Where the answer was decided: what a function only hands on, another one
 *  has said. If another question was rightly given the answer that is missing
 *  here, the function that gave it there has let this one pass. */
function decided(
  all: readonly Moment[], like: readonly Moment[],
): Moment | undefined {
  const there = sourceIn(like);
  return all.findLast(({ isEnd, of }) => isEnd && of === there?.of)
    ?? sourceIn(all) ?? all.at(-1);
}

/** Which function gave the answer first. That it gave none, all may have said,
 *  and only the last of them means the answer. */
function sourceIn(all: readonly Moment[]): Moment | undefined {
  const last = all.findLast(({ isEnd }) => isEnd);
  const hasAnswer = (last?.result ?? String(undefined)) !== String(undefined);
  return hasAnswer ? all.find(({ isEnd, result }) =>
    isEnd && result === last?.result) : last;
}

/** With what stands in its lines of the learner's file. */
export function quoted({ other, ...lens }: FoundLens, file = ''): Lens {
  const lines = file.split(/\r?\n/);
  const codeAt = (line: number): string =>
    (lines[line - 1]?.trim() ?? '').slice(0, CODE_MAX);
  return {
    ...lens, code: codeAt(lens.line),
    ...other && { other: { ...other, code: codeAt(other.line) } },
  };
}

interface Behind {
  readonly methods: readonly string[];
  readonly at: number;
  /** Names of what it was about. */
  readonly about: readonly string[];
  /** What is wrong lies in what it was given, and not in when it was made. */
  readonly isGiven?: boolean;
}

/** Methods of a client, by the verb of the request that they make. */
const METHODS: Readonly<Record<string, readonly string[]>> = {
  create: ['create', 'bind', 'evict', 'event', 'exec'],
  update: ['update', 'updateStatus'],
  patch: ['patch', 'event', 'report'],
  delete: ['delete'],
};

/** The learner's call that led to an entry, if one did. */
function callBehind(
  run: Run, entry: JournalEntry | undefined,
): Behind | undefined {
  if (entry?.kind === 'process') return runtimeCall(run, entry);
  if (entry?.kind === 'cri') {
    const { op, sentAt, pod, container = '' } = entry;
    return { methods: [op], at: sentAt, about: [pod, container] };
  }
  const request = requestOf(run, entry);
  return request && {
    methods: [...METHODS[request.request.verb] ?? [], 'request'],
    at: request.sentAt, about: [request.key],
  };
}

/** What the container runtime was asked for when a process began or got a
 *  signal. */
function runtimeCall(
  run: Run, { pod, container, what, signal, at }: EntryOf<'process'>,
): Behind | undefined {
  const verb = what === 'started' ? 'start' : 'stop';
  const call = run.of('cri').findLast((each) => each.actor === run.actor
    && each.pod === pod && each.op.startsWith(verb) && each.sentAt <= at
    && (each.container ?? container) === container);
  return call && {
    methods: [call.op], at: call.sentAt, about: [pod, container],
    isGiven: signal === 'SIGKILL',
  };
}

/** The last of such calls, if it can be, about the same. */
function madeBy(
  { methods, about }: Behind, said: readonly Moment[],
): Moment | undefined {
  const all = said.filter(({ calls }) =>
    calls.some((name) => methods.includes(name)));
  const score = ({ values }: Moment): number => about.filter((name) =>
    values.some(([, value]) => value.includes(name))).length;
  const most = Math.max(...all.map(score));
  return all.findLast((each) => score(each) === most);
}

/** The learner's request behind an entry. */
function requestOf(run: Run, entry: JournalEntry | undefined) {
  if (entry === undefined) return undefined;
  if (entry.kind === 'request') {
    return entry.actor === run.actor ? entry : undefined;
  }
  // Harnesses may tell of an answer in the turn in which it arrives.
  if (entry.kind === 'says') {
    return run.of('request').find(({ actor, index }) =>
      actor === run.actor && index === entry.cause);
  }
  if (entry.kind !== 'stored' || entry.by !== run.actor) return undefined;
  const isBetween = (from: number, to: number): boolean =>
    from <= entry.at && entry.at <= to;
  return run.of('request').find(({ actor, key, request, sentAt, at }) =>
    actor === run.actor && key === entry.key && request.verb === entry.verb
    && isBetween(sentAt, at));
}

/** It comes out of a learner's realm, so it may say anything. */
function readSaid(text: string): readonly Said[] {
  try {
    const said = JSON.parse(text.slice(MARK.length)) as unknown;
    return Array.isArray(said) ? said.filter(isSaid) : [];
  } catch {
    return [];
  }
}

function isSaid(each: unknown): each is Said {
  const said = (each ?? {}) as Partial<Said>;
  const { calls, by, from } = said;
  return [said, by ?? said, from ?? said].every(isPlace)
    && Array.isArray(calls) && calls.every(isText);
}

function isPlace(each: unknown): each is Place {
  const { line, of, values, result = '' } = (each ?? {}) as Partial<Place>;
  return Number.isSafeInteger(line) && Number.isSafeInteger(of)
    && isText(result) && Array.isArray(values) && values.every((pair) =>
      Array.isArray(pair) && pair.length === 2 && pair.every(isText));
}

function isText(text: unknown): text is string {
  return typeof text === 'string';
}
