// Matches strings against the `pattern` of a CRD schema in linear time.
// JavaScript's own regex engine backtracks, so a user's pattern could hang the
// API server.
// Upstream: Go's regexp, which also follows all alternatives at once. The
// syntax matches Go's. Unlike in Go, strings longer than 65,536 characters
// never match.

import { readPattern } from './regex-parser.ts';
import type { Node, Anchor, Repeated } from './regex-parser.ts';

/** An instruction of a compiled pattern. `go` forks to each instruction index
 *  in `to`. */
type Step =
  | { readonly op: 'one'; readonly test: RegExp }
  | { readonly op: 'place'; readonly place: Anchor }
  | { readonly op: 'found' }
  | { readonly op: 'go'; readonly to: number[] };

const STEPS_MAX = 5_000;
const TEXT_MAX = 2 ** 16;

export interface Pattern {
  /** Whether the pattern is found anywhere in the text. */
  test(text: string): boolean;
}

const known = new Map<string, Pattern>();
const KNOWN_MAX = 1_000;

/** Compiles a pattern and caches it. Throws a SyntaxError if it is invalid. */
export function patternOf(text: string): Pattern {
  let pattern = known.get(text);
  if (pattern === undefined) {
    const steps: Step[] = [];
    write(readPattern(text), steps);
    steps.push({ op: 'found' });
    pattern = { test: (value) => isFound(steps, value) };
    if (known.size >= KNOWN_MAX) known.clear();
    known.set(text, pattern);
  }
  return pattern;
}

function write(node: Node, steps: Step[]): void {
  if (steps.length > STEPS_MAX) {
    throw new SyntaxError('expression too large');
  }
  switch (node.kind) {
    case 'one': steps.push({ op: 'one', test: node.test }); return;
    case 'row': for (const each of node.of) write(each, steps); return;
    case 'either': {
      const fork: number[] = [];
      const ends: number[][] = [];
      steps.push({ op: 'go', to: fork });
      for (const each of node.of) {
        fork.push(steps.length);
        write(each, steps);
        const end: number[] = [];
        ends.push(end);
        steps.push({ op: 'go', to: end });
      }
      for (const end of ends) end.push(steps.length);
      return;
    }
    case 'many': writeMany(node, steps); return;
    case 'place': steps.push({ op: 'place', place: node.place });
  }
}

function writeMany({ of, from, to }: Repeated, steps: Step[]): void {
  for (let i = 0; i < from; i += 1) write(of, steps);
  const outs: number[][] = [];
  const optional = to === Infinity ? 1 : to - from;
  for (let i = 0; i < optional; i += 1) {
    const start = steps.length;
    const out = [start + 1];
    outs.push(out);
    steps.push({ op: 'go', to: out });
    write(of, steps);
    if (to === Infinity) steps.push({ op: 'go', to: [start] });
  }
  for (const out of outs) out.push(steps.length);
}

/** Simulates the NFA, advancing all active states one character at a time. */
function isFound(steps: readonly Step[], text: string): boolean {
  if (text.length > TEXT_MAX) return false;
  const characters = [...text];
  let now: number[] = [];
  for (let at = 0; at <= characters.length; at += 1) {
    const seen = new Set<number>();
    const open = [0, ...now];
    now = [];
    while (open.length > 0) {
      const place = open.pop()!;
      if (seen.has(place)) continue;
      seen.add(place);
      const step = steps[place]!;
      if (step.op === 'found') return true;
      if (step.op === 'go') open.push(...step.to);
      else if (step.op === 'one') {
        const isMatch = at < characters.length
          && step.test.test(characters[at]!);
        if (isMatch) now.push(place + 1);
      } else if (isAt(step.place, characters[at - 1], characters[at])) {
        open.push(place + 1);
      }
    }
  }
  return false;
}

/** Whether an anchor, such as ^ or \b, matches between two characters. `before`
 *  and `after` are undefined at the ends of the string. */
function isAt(
  place: Anchor,
  before: string | undefined,
  after: string | undefined,
): boolean {
  switch (place) {
    case 'text start': return before === undefined;
    case 'text end': return after === undefined;
    case 'line start': return before === undefined || before === '\n';
    case 'line end': return after === undefined || after === '\n';
    case 'border': return isInWord(before) !== isInWord(after);
    case 'no border': return isInWord(before) === isInWord(after);
  }
}

function isInWord(character = ''): boolean {
  return /^\w$/.test(character);
}
