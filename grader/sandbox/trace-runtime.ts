// The runtime for the probe calls that instrument-trace.ts inserts into learner
// code. It records the latest statements, with their values, their callers, and
// the results of the functions that they called. The records are logged at the
// end of each instant of virtual time. Like globals.ts, this file has no
// imports.

type Values = () => readonly unknown[];

/** One execution of a statement that makes a call or returns. */
interface Seen {
  readonly frame: Frame;
  readonly line: number;
  readonly calls: readonly string[];
  readonly names: readonly string[];
  /** The values of the variables in `names`. */
  values: readonly unknown[];
  /** The earlier statements that assigned the variables in `names`. */
  readonly makers: readonly Seen[];
  /** The returned value. Absent if the statement returns nothing. */
  result?: readonly [unknown];
  /** The final statement of the last learner function that this statement
   *  called. */
  told?: Seen;
  /** The final statement of the last function that an earlier statement in this
   *  stack frame called. */
  readonly before: Seen | undefined;
  /** Set if the function returned at this statement. */
  isEnd?: true;
}

interface Context {
  readonly log: (line: string) => void;
  readonly clock: {
    now(): number;
    after(ms: number, run: () => void): unknown;
  };
}

/** A prefix that distinguishes probe records from the learner's own log
 *  lines. */
const MARK = '\u0001';
const KEPT = 8;
/** The most statements to keep per instant of virtual time. */
const SEEN_MAX = 100;
const TEXT_MAX = 80;
const DEPTH_MAX = 3;
const EMPTY: readonly string[] = ['{}', '[]'];
/** Matches a container or Pod sandbox ID, which is shortened to 12 digits. */
const ID = /^([0-9a-f]{12})[0-9a-f]{52}$/;

let context: Context | undefined;
let shown: (value: unknown) => string = String;
let seen: Seen[] = [];
let asked: number | undefined;
let only: readonly number[] | undefined;
/** The call of a learner's function that is now executing, and the virtual time
 *  at which it started or resumed. */
let running: { readonly frame: Frame; readonly at: number } | undefined;

/** Starts sending probe records to this component's log. */
export function probeIn(ctx: Context, show: (value: unknown) => string): void {
  context = ctx;
  shown = show;
  seen = [];
  running = undefined;
}

/** Creates the frame for one call of a learner's function. `line` is the
 *  function's first line, which identifies it. */
export function probe(line: number): Frame {
  return new Frame(line);
}

class Frame {
  readonly line: number;
  /** The index of the test case being run, if any. */
  readonly asked: number | undefined;
  /** The calling frame, or undefined if the caller was not learner code. */
  readonly #caller: Frame | undefined;
  readonly by: Seen | undefined;
  /** The statement being executed. */
  now: Seen | undefined;
  /** The final statement of the last function that this frame called. */
  last: Seen | undefined;
  readonly #makers = new Map<string, Seen>();
  /** Whether the function has reached an `await`. After that, its caller has
   *  moved on. */
  #hasWaited = false;

  constructor(line: number) {
    this.line = line;
    const isCalled = running?.at === context?.clock.now();
    this.#caller = isCalled ? running?.frame : undefined;
    this.by = this.#caller?.now;
    this.asked = this.#caller === undefined ? asked : this.#caller.asked;
    this.run();
  }

  /** Instrumented code calls this before a statement. `made` lists the
   *  variables that the statement assigns. */
  does(
    line: number, calls: readonly string[], names: readonly string[],
    values: Values, made: readonly string[],
  ): void {
    this.now = this.#at(line, calls, names);
    this.run();
    keep(this.now, values);
    for (const name of made) this.#makers.set(name, this.now);
  }

  /** Instrumented code calls this before a `return`, and passes the return
   *  value through the function that it gets back, which records the value. */
  gives<T>(
    line: number, calls: readonly string[], names: readonly string[],
    values: Values,
  ): (result: T) => T {
    const told = this.now = this.#at(line, calls, names);
    // Capture the values now, because callees may refer to this call site.
    keep(told, values, false);
    this.run();
    return (result) => {
      told.result = [result];
      keep(told, values);
      this.#end(told);
      return result;
    };
  }

  /** Records the result of a concise arrow function, such as a callback, as
   *  part of the statement that contains it. */
  notes<T>(
    line: number, calls: readonly string[], names: readonly string[],
    values: Values,
  ): (result: T) => T {
    const before = this.now;
    const told = this.now = this.#at(line, calls, names);
    keep(told, values, false);
    const others = running;
    this.run();
    return (result) => {
      running = others;
      told.result = [result];
      // A callback that makes no calls is usually a search predicate, so don't
      // log it.
      keep(told, values, calls.length > 0);
      if (told.told !== undefined && before !== undefined) {
        before.told = told.told;
      }
      this.now = before;
      return result;
    };
  }

  /** Instrumented code calls this when a function ends without returning a
   *  value. */
  ends(
    line: number, calls: readonly string[], names: readonly string[],
    values: Values,
  ): void {
    const told = this.#at(line, calls, names);
    if (this.now?.line === line) told.told = this.now.told;
    keep(told, values);
    this.#end(told);
  }

  /** Instrumented code calls this before an `await`, during which other code
   *  runs. */
  away<T>(waited: T): T {
    this.#leave();
    this.#hasWaited = true;
    return waited;
  }

  back<T>(result: T): T {
    this.run();
    return result;
  }

  #at(
    line: number, calls: readonly string[], names: readonly string[],
  ): Seen {
    const makers = names.flatMap((name) => this.#makers.get(name) ?? []);
    return {
      frame: this, line, calls, names, values: [], makers, before: this.last,
    };
  }

  run(): void {
    running = context && { frame: this, at: context.clock.now() };
  }

  #leave(): void {
    running = undefined;
    if (!this.#hasWaited) this.#caller?.run();
  }

  #end(told: Seen): void {
    told.isEnd = true;
    if (this.by !== undefined) {
      this.by.told = told;
      this.by.frame.last = told;
    }
    this.#leave();
  }
}

/** Captures a statement's current values. If `isStep` is false, the statement
 *  is logged only as context for another one. */
function keep(each: Seen, values: Values, isStep = true): void {
  const { frame } = each;
  const isMeant = only === undefined || only.includes(frame.asked ?? -1);
  if (context === undefined || !isMeant) return;
  try {
    each.values = values();
  } catch {
    // A variable that is not initialized yet has no value to show.
  }
  if (!isStep) return;
  if (seen.length === 0) context.clock.after(0, tell);
  seen.push(each);
  if (seen.length > SEEN_MAX) seen.shift();
}

/** Restricts recording to the test cases with these indices. */
export function probeOnly(questions: readonly number[]): void {
  only = questions;
}

/** Attributes the code that runs next to the test case with this index. */
export function beginQuestion(question: number | undefined): void {
  if (only !== undefined && seen.length > 0) tell();
  asked = question;
  running = undefined;
}

function tell(): void {
  if (seen.length === 0) return;
  const told = new Map<Seen, object>();
  const inWords = (each: Seen): object => {
    const known = told.get(each) ?? wordsFor(each);
    told.set(each, known);
    return known;
  };
  const said = seen.map((each) => {
    const { frame: { asked: question, by }, calls, isEnd, makers } = each;
    const isAnswer = isEnd && question !== undefined;
    const from = each.told ?? makers.findLast((maker) => maker.told)?.told
      // If no called function supplied this statement's values, point to the
      // last function called before it, which best explains the result.
      ?? (by === undefined || isAnswer ? each.before : undefined);
    return {
      ...inWords(each), asked: question, calls, isEnd,
      by: by && inWords(by), from: from && inWords(from),
    };
  });
  seen = [];
  context?.log(MARK + JSON.stringify(said));
}

function wordsFor({ frame, line, names, values, result }: Seen): object {
  return {
    line, of: frame.line,
    values: names.flatMap((name, i) => (
      isData(values[i]) ? [[name, textOf(values[i])]] : [])),
    ...result === undefined ? {} : { result: textOf(result[0]) },
  };
}

/** Schedules `tellIt` to run once the code due at the current virtual time has
 *  run. Returns false if no component has started yet. */
export function atEnd(tellIt: (log: Context['log']) => void): boolean {
  const told = context;
  told?.clock.after(0, () => tellIt(told.log));
  return told !== undefined;
}

export function textOf(value: unknown): string {
  const name = nameOf(value);
  if (name !== undefined) return name;
  const short = abridged(value, DEPTH_MAX);
  const text = shown(short);
  return text.length <= TEXT_MAX ? text
    : shown(shortestFirst(short)).slice(0, TEXT_MAX);
}

/** Sorts an object's fields shortest first, so that as many as possible remain
 *  after the text is truncated. */
function shortestFirst(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(shortestFirst);
  if (typeof value !== 'object' || value === null
    || Reflect.getPrototypeOf(value) !== Object.prototype) return value;
  const fields = Object.entries(value)
    .map(([name, each]) => [name, shortestFirst(each)] as const)
    .filter(([, each]) => !EMPTY.includes(shown(each)));
  const length = ([name, each]: readonly [string, unknown]): number =>
    name.length + shown(each).length;
  return Object.fromEntries(fields.sort((a, b) => length(a) - length(b)));
}

/** Whether a value is plain data, and so worth showing. Functions and objects
 *  with methods, such as the context, don't help explain what the code did. */
export function isData(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) {
    return typeof value !== 'function';
  }
  const kind = Reflect.getPrototypeOf(value);
  return [Object, Array, Map, Set].some(({ prototype }) => prototype === kind)
    && !Object.values(value).some((each) => typeof each === 'function');
}

/** Shortens a value for display, replacing API objects with their names. */
function abridged(value: unknown, depth: number): unknown {
  if (typeof value === 'string') return value.replace(ID, '$1…');
  if (typeof value !== 'object' || value === null || depth === 0) return value;
  const short = (each: unknown): unknown =>
    nameOf(each) ?? abridged(each, depth - 1);
  if (Array.isArray(value)) return value.slice(0, KEPT).map(short);
  if (Reflect.getPrototypeOf(value) !== Object.prototype) return value;
  return Object.fromEntries(Object.entries(value).slice(0, KEPT)
    .map(([name, each]) => [name, short(each)]));
}

/** Returns an API object's kind and name, such as 'Pod default/web'. */
function nameOf(value: unknown): string | undefined {
  const { metadata, kind = '' } = (value ?? {}) as {
    readonly kind?: string;
    readonly metadata?: { readonly name?: string; readonly namespace?: string };
  };
  const { name, namespace } = metadata ?? {};
  if (typeof name !== 'string') return undefined;
  const key = typeof namespace === 'string' ? `${namespace}/${name}` : name;
  return `${kind} ${key}`.trim().slice(0, TEXT_MAX);
}
