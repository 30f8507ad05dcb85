// Finds the line of the learner's code that caused a wrong step, and the
// variable values at that moment. This needs a run in which the code was
// instrumented to log its statements.

import type { EntryOf, JournalEntry } from '@clusterwright/engine';
import type { Failure, Run } from '../kit/check.ts';
import type { Lens, OtherLine } from '../verdict/verdict.ts';

/** A source line and its values, as logged by
 *  grader/sandbox/trace-runtime.ts. */
interface ProbedLine {
  readonly line: number;
  /** The first line of the enclosing function. */
  readonly of: number;
  readonly values: readonly (readonly [string, string])[];
  readonly result?: string;
}

interface ProbeRecord extends ProbedLine {
  readonly asked?: number;
  /** The names of the methods that the logged statement calls. */
  readonly calls: readonly string[];
  /** Whether the function returned at this statement. */
  readonly isEnd?: boolean;
  /** The call site of the enclosing function. */
  readonly by?: ProbedLine;
  /** The return statement of the function that supplied this line's values. */
  readonly from?: ProbedLine;
}

/** The line to blame for a failure (`Lens`), without its source text, which the
 *  grader adds later. */
export type FoundLens = Omit<Lens, 'code' | 'other'>
  & { readonly other?: Omit<OtherLine, 'code'> };

/** The line that caused each check's failure, if known, by check ID. */
export type LineLocations = ReadonlyMap<string, FoundLens>;

/** Matches the source location of a thrown error in a failure message. */
const NAMED = /\([\w-]+\.ts:(\d+)\)/;
const CODE_MAX = 100;
const MARK = '\u0001';

/** Returns the line of the learner's code to blame for a failed check, or
 *  undefined if none of that code had run by then. */
export function lensOf(run: Run, failure: Failure): FoundLens | undefined {
  const { asked, entries, isOrder, part } = failure;
  if (part !== undefined) return partOf(run, asked, part);
  if (asked !== undefined) return found(answering(run, failure), { isOrder });
  // A failure that points to no event log entry cannot be traced to a line.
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

/** Finds the line that threw the error, or the `return` that skipped the object
 *  named in the failure. */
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

/** Finds the line of the learner's code that returned `part`, the wrong part of
 *  its answer to test case number `asked`. Falls back to the line that returned
 *  the whole answer. */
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

type Moment = ProbeRecord & { readonly at: number };

function saidIn(run: Run, until: number): Moment[] {
  return run.of('says').filter(({ actor, at, text }) =>
    actor === run.actor && at <= until && text.startsWith(MARK))
    .flatMap(({ at, text }) => readSaid(text).map((each) => ({ ...each, at })));
}

/** Returns the line to blame, along with the related line that best explains
 *  it: either the source of a wrong value, or the function's call site. */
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
  /** The learner's step came in the wrong order, so blame the line that called
   *  the function. */
  readonly isOrder?: boolean | undefined;
  /** The learner's step used a wrong value, so also show the line that supplied
   *  it. */
  readonly isGiven?: boolean | undefined;
}

function lensOn(
  { line, values, result }: ProbedLine, at: number,
  other: ProbedLine | undefined, isCaller: boolean,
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

/** Finds the line that decided the learner's answer to a test case, skipping
 *  functions that only pass the answer on. `all` holds the statements run for
 *  that case, and `like` those for a similar case that was answered correctly.
 *  If there is one, blames the function that produced the correct answer. */
function decided(
  all: readonly Moment[], like: readonly Moment[],
): Moment | undefined {
  const there = sourceIn(like);
  return all.findLast(({ isEnd, of }) => isEnd && of === there?.of)
    ?? sourceIn(all) ?? all.at(-1);
}

/** Among the statements run for a test case, finds the first `return` that
 *  produced the final answer. If the answer is undefined, which any function
 *  may return, uses the last `return` instead. */
function sourceIn(all: readonly Moment[]): Moment | undefined {
  const last = all.findLast(({ isEnd }) => isEnd);
  const hasAnswer = (last?.result ?? String(undefined)) !== String(undefined);
  return hasAnswer ? all.find(({ isEnd, result }) =>
    isEnd && result === last?.result) : last;
}

/** Adds the source text of the lines blamed for a failure. `file` is the
 *  learner's code. */
export function quoted({ other, ...lens }: FoundLens, file = ''): Lens {
  const lines = file.split(/\r?\n/);
  const codeAt = (line: number): string =>
    (lines[line - 1]?.trim() ?? '').slice(0, CODE_MAX);
  return {
    ...lens, code: codeAt(lens.line),
    ...other && { other: { ...other, code: codeAt(other.line) } },
  };
}

interface CausingCall {
  readonly methods: readonly string[];
  readonly at: number;
  /** The names of the objects that the call refers to. */
  readonly about: readonly string[];
  /** Whether the call's arguments were wrong, as opposed to its timing. */
  readonly isGiven?: boolean;
}

/** The client methods that send each request verb. */
const METHODS: Readonly<Record<string, readonly string[]>> = {
  create: ['create', 'bind', 'evict', 'event', 'exec'],
  update: ['update', 'updateStatus'],
  patch: ['patch', 'event', 'report'],
  delete: ['delete'],
};

/** Returns the call in the learner's code that produced an event log entry, if
 *  any. */
function callBehind(
  run: Run, entry: JournalEntry | undefined,
): CausingCall | undefined {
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

/** Returns the container runtime call that started or signaled a process. */
function runtimeCall(
  run: Run, { pod, container, what, signal, at }: EntryOf<'process'>,
): CausingCall | undefined {
  const verb = what === 'started' ? 'start' : 'stop';
  const call = run.of('cri').findLast((each) => each.actor === run.actor
    && each.pod === pod && each.op.startsWith(verb) && each.sentAt <= at
    && (each.container ?? container) === container);
  return call && {
    methods: [call.op], at: call.sentAt, about: [pod, container],
    isGiven: signal === 'SIGKILL',
  };
}

/** Finds the last statement that called one of the methods, preferring those
 *  whose values mention the same objects. */
function madeBy(
  { methods, about }: CausingCall, said: readonly Moment[],
): Moment | undefined {
  const all = said.filter(({ calls }) =>
    calls.some((name) => methods.includes(name)));
  const score = ({ values }: Moment): number => about.filter((name) =>
    values.some(([, value]) => value.includes(name))).length;
  const most = Math.max(...all.map(score));
  return all.findLast((each) => score(each) === most);
}

/** Returns the learner's API request that produced an event log entry. */
function requestOf(run: Run, entry: JournalEntry | undefined) {
  if (entry === undefined) return undefined;
  if (entry.kind === 'request') {
    return entry.actor === run.actor ? entry : undefined;
  }
  // The exercise's harness may write a log line while handling a response, so
  // look up the request that caused the line.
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

/** Parses a record logged by the instrumented code. The learner's code could
 *  forge one, so it is untrusted. */
function readSaid(text: string): readonly ProbeRecord[] {
  try {
    const said = JSON.parse(text.slice(MARK.length)) as unknown;
    return Array.isArray(said) ? said.filter(isSaid) : [];
  } catch {
    return [];
  }
}

function isSaid(each: unknown): each is ProbeRecord {
  const said = (each ?? {}) as Partial<ProbeRecord>;
  const { calls, by, from } = said;
  return [said, by ?? said, from ?? said].every(isPlace)
    && Array.isArray(calls) && calls.every(isText);
}

function isPlace(each: unknown): each is ProbedLine {
  const { line, of, values, result = '' } = (each ?? {}) as Partial<ProbedLine>;
  return Number.isSafeInteger(line) && Number.isSafeInteger(of)
    && isText(result) && Array.isArray(values) && values.every((pair) =>
      Array.isArray(pair) && pair.length === 2 && pair.every(isText));
}

function isText(text: unknown): text is string {
  return typeof text === 'string';
}
