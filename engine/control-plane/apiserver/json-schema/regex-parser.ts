// Parses a Go regular expression into a syntax tree.
// Upstream: regexp/syntax/parse.go, as regexp.Compile calls it. The syntax and
// errors match upstream's, except that Unicode class names must use their exact
// Unicode spelling.

import { charactersIn } from './regex-char-class.ts';
import { one, PatternError, TextReader } from './regex-scanner.ts';

export type Anchor = 'text start' | 'text end' | 'line start' | 'line end'
  | 'border' | 'no border';

export type Node =
  | { readonly kind: 'one'; readonly test: RegExp }
  | { readonly kind: 'place'; readonly place: Anchor }
  | { readonly kind: 'row' | 'either'; readonly of: readonly Node[] }
  | Repeated;

export interface Repeated {
  readonly kind: 'many';
  readonly of: Node;
  readonly from: number;
  readonly to: number;
}

/** Parses a regular expression. Throws a PatternError if it is invalid. */
export function readPattern(text: string): Node {
  return new Reader(text).read();
}

const PLACES: Readonly<Record<string, Anchor>> = {
  '\\A': 'text start', '\\z': 'text end', '\\b': 'border', '\\B': 'no border',
};
const REPEAT_MAX = 1000;
const REPEAT = /(?:([*+?])|\{(0|[1-9]\d*)(?:(,)(0|[1-9]\d*)?)?\})\??/uy;
const NAMED = /\(\?P?<\w+>/uy;
const FLAGS = /\(\?([imsU]*)(?:-([imsU]+))?([:)])/uy;

class Reader {
  readonly #text: TextReader;
  /** The active flags (i, m, s). Greediness is ignored, because callers only
   *  ask whether the pattern matches. */
  #flags = '';

  constructor(text: string) {
    this.#text = new TextReader(text);
  }

  read(): Node {
    const node = this.#either();
    if (!this.#text.isOver) {
      throw new PatternError('unexpected )', this.#text.whole);
    }
    return node;
  }

  #either(): Node {
    const of: Node[] = [];
    do of.push(this.#row()); while (this.#text.take(/\|/uy) !== undefined);
    return of.length === 1 ? of[0]! : { kind: 'either', of };
  }

  #row(): Node {
    const of: Node[] = [];
    /** The offset of the previous token if it was a repetition operator. */
    let last: number | undefined;
    while (!this.#text.isOver && !/[|)]/.test(this.#text.next)) {
      const start = this.#text.at;
      const count = this.#text.take(REPEAT);
      if (count === undefined) of.push(...this.#atoms());
      else {
        if (last !== undefined) {
          throw this.#wrong('invalid nested repetition operator', last);
        }
        of.push(this.#repeated(of.pop(), count, start));
      }
      last = count && start;
    }
    return { kind: 'row', of };
  }

  #wrong(what: string, start: number): PatternError {
    return new PatternError(what, this.#text.since(start));
  }

  #repeated(
    of: Node | undefined,
    [, sign, low, comma, high]: readonly (string | undefined)[],
    start: number,
  ): Node {
    const from = sign === undefined ? Number(low) : Number(sign === '+');
    const isOpen = sign === undefined
      ? comma !== undefined && high === undefined : sign !== '?';
    const to = isOpen ? Infinity
      : sign === undefined ? Number(high ?? low) : 1;
    const isRight = from <= to && from <= REPEAT_MAX
      && (to <= REPEAT_MAX || isOpen);
    if (isRight && of === undefined) {
      throw this.#wrong('missing argument to repetition operator', start);
    }
    const node = { kind: 'many', of: of!, from, to } as const;
    if (isRight && isBearable(node, REPEAT_MAX)) return node;
    throw this.#wrong('invalid repeat count', start);
  }

  /** Parses the next atom. Returns no nodes for a group that only sets flags,
   *  and several for a \Q literal. */
  #atoms(): readonly Node[] {
    const text = this.#text;
    if (text.next === '(') return this.#group();
    const [place] = text.take(/[$^]|\\[AbBz]/uy) ?? [];
    if (place !== undefined) {
      const of = this.#flags.includes('m') ? 'line' : 'text';
      return [{
        kind: 'place',
        place: PLACES[place] ?? `${of} ${place === '^' ? 'start' : 'end'}`,
      }];
    }
    const quoted = text.take(/\\Q([^]*?)(?:\\E|$)/uy)?.[1];
    const sources = quoted === undefined
      ? [charactersIn(text, this.#flags.includes('s'))]
      : [...quoted].map((sign) => one(sign.codePointAt(0)!));
    const flags = this.#flags.includes('i') ? 'iu' : 'u';
    return sources.map((source) =>
      ({ kind: 'one', test: new RegExp(`^(?:${source})$`, flags) }));
  }

  #group(): readonly Node[] {
    const text = this.#text;
    const before = this.#flags;
    const isPlain = text.take(/\((?!\?)/uy) ?? text.take(NAMED);
    if (isPlain === undefined) {
      const [, on = '', off = '', end] = text.take(FLAGS) ?? this.#noGroup();
      this.#flags = [...before + on].filter((flag) => !off.includes(flag))
        .join('');
      if (end === ')') return [];
    }
    const inner = this.#either();
    if (text.take(/\)/uy) === undefined) {
      throw new PatternError('missing closing )', text.whole);
    }
    this.#flags = before;
    return [inner];
  }

  #noGroup(): never {
    const start = this.#text.at;
    const named = this.#text.take(/\(\?P?<(?:[^>]*>|[^]*)/uy);
    if (named !== undefined) throw this.#wrong('invalid named capture', start);
    this.#text.take(/\(\?[imsU]*(?:-[imsU]*)?[^]?/uy);
    throw this.#wrong('invalid or unsupported Perl syntax', start);
  }
}

/** Whether the combined count of nested repetitions stays within `max`. */
function isBearable(node: Node, max: number): boolean {
  if (node.kind === 'row' || node.kind === 'either') {
    return node.of.every((each) => isBearable(each, max));
  }
  if (node.kind !== 'many' || node.to === 0) return true;
  const times = node.to === Infinity ? node.from : node.to;
  return times <= max
    && isBearable(node.of, Math.floor(max / Math.max(times, 1)));
}
