// The `sed` command. It supports s, y, p, d, q, a, i, c and =, addressed by
// line number, pattern or range.
// Upstream: busybox, editors/sed.c. Branches and the hold space are not
// supported.

import type { Process } from '../../../kernel/process.ts';
import { FileProblem } from '../files.ts';
import type { Streams } from '../program.ts';
import type { Shell } from '../shell/shell.ts';
import { eachLine } from './read-lines.ts';
import { optionsOf } from './getopt.ts';
import { regexOf } from './regex.ts';

type Address = number | '$' | RegExp;

interface Edit {
  readonly from?: Address;
  readonly to?: Address;
  readonly isInverted: boolean;
  readonly command: string;
  readonly regex?: RegExp;
  readonly text: string;
  /** The flags after s///, such as 'g', 'p' or a number. */
  readonly flags: string;
  /** Whether the previous line was inside this command's address range. */
  isWithin: boolean;
}

class SedProblem extends Error {}

export function* sed(
  shell: Shell,
  args: readonly string[],
  streams: Streams,
): Process<number> {
  const inPlace = args.some((arg) => /^-i|^--in-place/.test(arg));
  const { letters, words } = optionsOf(
    args.map((arg) => (/^-i./.test(arg) ? '-i' : arg)), 'ef');
  const scripts = letters.get('e') ?? words.slice(0, 1);
  const paths = letters.has('e') ? words : words.slice(1);
  const isExtended = letters.has('E') || letters.has('r');
  let edits: Edit[];
  try {
    edits = new Reader(scripts.join('\n'), isExtended).edits();
  } catch (error) {
    if (!(error instanceof SedProblem || error instanceof SyntaxError)) {
      throw error;
    }
    streams.error(`sed: ${error.message}\n`);
    return 1;
  }
  const isQuiet = letters.has('n');
  if (!inPlace) {
    const editor = new Editor(edits, isQuiet, streams.out);
    const status = yield* eachLine(shell, streams, 'sed', paths,
      (line, end) => editor.take(line, end));
    editor.finish();
    return status;
  }
  let status = 0;
  for (const path of paths) {
    let text = '';
    const editor = new Editor(edits, isQuiet, (more) => { text += more; });
    const read = yield* eachLine(shell, streams, 'sed', [path],
      (line, end) => editor.take(line, end));
    status ||= read;
    if (read !== 0) continue;
    editor.finish();
    try {
      shell.container.files.write(shell.path(path), text);
    } catch (error) {
      if (!(error instanceof FileProblem)) throw error;
      streams.error(`sed: couldn't open file ${path}: ${error.message}\n`);
      status = 4;
    }
  }
  return status;
}

class Reader {
  readonly #text: string;
  readonly #isExtended: boolean;
  #at = 0;

  constructor(text: string, isExtended: boolean) {
    this.#text = text;
    this.#isExtended = isExtended;
  }

  edits(): Edit[] {
    const edits: Edit[] = [];
    for (;;) {
      this.#match(/[\s;}]*/y);
      if (this.#at >= this.#text.length) return edits;
      edits.push(...this.#edit({}));
    }
  }

  #match(pattern: RegExp): string {
    pattern.lastIndex = this.#at;
    const found = pattern.exec(this.#text)?.[0] ?? '';
    this.#at += found.length;
    return found;
  }

  /** Parses one command, or a group in braces whose commands share its
   *  address. */
  #edit(outer: Pick<Edit, 'from' | 'to'>): Edit[] {
    const from = this.#address() ?? outer.from;
    const to = this.#match(/\s*,\s*/y) === '' ? outer.to : this.#address();
    const isInverted = this.#match(/\s*!\s*/y) !== '';
    this.#match(/\s*/y);
    const command = this.#text[this.#at] ?? '';
    this.#at += 1;
    const place = {
      ...(from !== undefined && { from }), ...(to !== undefined && { to }),
    };
    if (command === '{') {
      const inside: Edit[] = [];
      for (;;) {
        this.#match(/[\s;]*/y);
        if (this.#match(/\}/y) !== '') return inside;
        if (this.#at >= this.#text.length) throw new SedProblem('unmatched {');
        inside.push(...this.#edit(place));
      }
    }
    return [{ ...place, isInverted, isWithin: false, ...this.#rest(command) }];
  }

  #rest(command: string): Pick<Edit, 'command' | 'regex' | 'text' | 'flags'> {
    const plain = { command, text: '', flags: '' };
    if ('pdqn='.includes(command) && command !== '') return plain;
    if ('aic'.includes(command) && command !== '') {
      this.#match(/\s*\\?\s*/y);
      return { ...plain, text: this.#match(/[^\n]*/y) };
    }
    if (command !== 's' && command !== 'y') {
      throw new SedProblem(`unsupported command ${command}`);
    }
    const mark = this.#text[this.#at] ?? '';
    this.#at += 1;
    const source = this.#until(mark);
    const text = this.#until(mark);
    if (command === 'y') return { ...plain, text: `${source}\n${text}` };
    const flags = this.#match(/[gpiI\d]*/y);
    const regex = regexOf(source, this.#isExtended,
      `${flags.includes('g') ? 'g' : ''}${/i/i.test(flags) ? 'i' : ''}`);
    return { command, regex, text, flags };
  }

  #until(mark: string): string {
    let text = '';
    for (; this.#at < this.#text.length; this.#at += 1) {
      const c = this.#text[this.#at]!;
      if (c === mark) {
        this.#at += 1;
        return text;
      }
      if (c === '\\') {
        this.#at += 1;
        const next = this.#text[this.#at] ?? '';
        text += next === mark ? next : next === '\n' ? '\n' : `\\${next}`;
      } else text += c;
    }
    throw new SedProblem(`unmatched '${mark}'`);
  }

  #address(): Address | undefined {
    const number = this.#match(/\d+/y);
    if (number !== '') return Number(number);
    if (this.#match(/\$/y) !== '') return '$';
    if (this.#match(/\//y) === '') return undefined;
    return regexOf(this.#until('/'), this.#isExtended);
  }
}

class Editor {
  readonly #edits: readonly Edit[];
  readonly #isQuiet: boolean;
  readonly #out: (text: string) => void;
  #number = 0;
  /** A buffered line. The `$` address needs one line of lookahead to detect the
   *  last line. */
  #held: { readonly line: string; readonly end: string } | undefined;
  #isOver = false;

  constructor(
    edits: readonly Edit[],
    isQuiet: boolean,
    out: (text: string) => void,
  ) {
    this.#edits = edits;
    this.#isQuiet = isQuiet;
    this.#out = out;
  }

  /** Processes one input line. Returns false once the script has quit. */
  take(line: string, end: string): boolean {
    const needsLast = this.#edits.some(({ from, to }) =>
      from === '$' || to === '$');
    if (!needsLast) this.#edit(line, end, false);
    else {
      if (this.#held !== undefined) {
        this.#edit(this.#held.line, this.#held.end, false);
      }
      this.#held = { line, end };
    }
    return !this.#isOver;
  }

  finish(): void {
    if (this.#held === undefined || this.#isOver) return;
    this.#edit(this.#held.line, this.#held.end, true);
  }

  #edit(given: string, end: string, isLast: boolean): void {
    this.#number += 1;
    let line = given;
    let after = '';
    for (const edit of this.#edits) {
      if (this.#isMeant(edit, line, isLast) === edit.isInverted) continue;
      switch (edit.command) {
        case 'd': return this.#out(after);
        case 'c': return this.#out(`${edit.text}\n${after}`);
        case 'p': this.#out(line + end); break;
        case 'i': this.#out(`${edit.text}\n`); break;
        case 'a': after += `${edit.text}\n`; break;
        case '=': this.#out(`${this.#number}\n`); break;
        case 'q': this.#isOver = true; break;
        case 'y': {
          const [from = '', to = ''] = edit.text.split('\n');
          line = [...line].map((c) => to[from.indexOf(c)] ?? c).join('');
          break;
        }
        case 's': {
          const changed = substituted(line, edit);
          if (changed !== undefined) line = changed;
          if (changed !== undefined && edit.flags.includes('p')) {
            this.#out(line + end);
          }
        }
      }
      if (this.#isOver) break;
    }
    if (!this.#isQuiet) this.#out(line + end);
    this.#out(after);
  }

  #isMeant(edit: Edit, line: string, isLast: boolean): boolean {
    const { from, to } = edit;
    if (from === undefined) return true;
    const isAt = (address: Address): boolean => (
      address === '$' ? isLast : typeof address === 'number'
        ? this.#number === address : address.test(line));
    if (to === undefined) return isAt(from);
    if (edit.isWithin) {
      edit.isWithin = typeof to === 'number' ? this.#number < to : !isAt(to);
      return typeof to !== 'number' || this.#number <= to;
    }
    if (!isAt(from)) return false;
    edit.isWithin = typeof to !== 'number' || this.#number < to;
    return true;
  }
}

/** Applies an s/// command to a line. Returns undefined if nothing matched. */
function substituted(
  line: string,
  { regex, text, flags }: Edit,
): string | undefined {
  const wanted = Number(/\d+/.exec(flags)?.[0] ?? 0);
  let count = 0;
  let isChanged = false;
  const all = wanted === 0 ? regex!
    : new RegExp(regex!.source, `${regex!.flags.replace('g', '')}g`);
  const result = line.replace(all, (...found: unknown[]) => {
    count += 1;
    const [whole] = found as string[];
    if (wanted > 0 && count !== wanted) return whole!;
    isChanged = true;
    return text.replace(/\\(\d|n|t|[^])|&/g, (mark: string, c?: string) => {
      if (mark === '&') return whole!;
      if (/\d/.test(c!)) return String(found[Number(c)] ?? '');
      return c === 'n' ? '\n' : c === 't' ? '\t' : c!;
    });
  });
  return isChanged ? result : undefined;
}
