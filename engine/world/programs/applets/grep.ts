// The `grep` command, which prints matching lines and optional context lines.
// Upstream: busybox, findutils/grep.c. This version supports only the options
// that scripts commonly use.

import type { Process } from '../../../kernel/process.ts';
import type { Streams } from '../program.ts';
import type { Shell } from '../shell/shell.ts';
import { eachLine } from './read-lines.ts';
import { optionsOf, valueOf } from './getopt.ts';
import type { Options } from './getopt.ts';
import { regexOf } from './regex.ts';

export function* grep(
  shell: Shell,
  args: readonly string[],
  streams: Streams,
): Process<number> {
  const options = optionsOf(args, 'emABC');
  const { letters, words } = options;
  const regex = patternOf(args[0]!, options);
  const paths = letters.has('e') ? words : words.slice(1);
  const files = letters.has('r') || letters.has('R')
    ? yield* filesBelow(shell, paths) : paths;
  const hasNames = files.length > 1 && !letters.has('h');
  const isQuiet = letters.has('q') || letters.has('l') || letters.has('c');
  const found = new Map<string, number>();
  const around = new Surroundings(options, streams);
  let number = 0;
  let last = '';
  const most = Number(valueOf(options, 'm') ?? Infinity);
  const status = yield* eachLine(shell, streams, 'grep', files,
    (line, _end, file) => {
      if (file !== last) around.begin();
      number = file === last ? number + 1 : 1;
      last = file;
      const prefixed = (text: string, sign: ':' | '-'): string =>
        (hasNames ? file + sign : '') + (letters.has('n') ? number + sign : '')
        + text;
      const count = found.get(file) ?? 0;
      const matches = line.match(regex);
      if ((matches === null) !== letters.has('v') || count >= most) {
        if (!isQuiet) around.pass(prefixed(line, '-'));
        return count < most || around.isOpen;
      }
      found.set(file, count + 1);
      if (isQuiet) return !letters.has('q');
      const shown = letters.has('o') ? matches ?? [] : [line];
      around.show(shown.map((text) => prefixed(text, ':')));
      return count + 1 < most || around.isOpen;
    });
  if (letters.has('l')) for (const [file] of found) streams.out(`${file}\n`);
  else if (letters.has('c')) {
    streams.out(`${[...found.values()].reduce((a, b) => a + b, 0)}\n`);
  }
  return found.size > 0 ? 0 : status === 0 ? 1 : 2;
}

function patternOf(name: string, { letters, words }: Options): RegExp {
  const patterns = letters.get('e') ?? words.slice(0, 1);
  const isExtended = letters.has('E') || name === 'egrep';
  const source = patterns.join(isExtended ? '|' : '\\|');
  const bare = letters.has('F') || name === 'fgrep'
    ? source.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&') : undefined;
  const whole = bare ?? regexOf(source, isExtended).source;
  const bound = letters.has('x') ? `^(?:${whole})$`
    : letters.has('w') ? `\\b(?:${whole})\\b` : whole;
  return new RegExp(bound, letters.has('i') ? 'gi' : 'g');
}

/** Prints matches with the context lines requested by -A, -B and -C, and `--`
 *  between groups that are not adjacent. */
class Surroundings {
  readonly #streams: Streams;
  readonly #before: number;
  readonly #after: number;
  /** The most recent non-matching lines, kept for -B in case a match
   *  follows. */
  #held: string[] = [];
  /** How many lines of trailing context remain to be printed. */
  #left = 0;
  #hasShown = false;
  #isApart = false;

  constructor(options: Options, streams: Streams) {
    const isAlone = options.letters.has('o');
    const count = (letter: string): number => (isAlone ? 0
      : Number(valueOf(options, letter) ?? valueOf(options, 'C') ?? 0));
    this.#before = count('B');
    this.#after = count('A');
    this.#streams = streams;
  }

  /** Whether trailing context is still pending for the last match. */
  get isOpen(): boolean {
    return this.#left > 0;
  }

  /** Resets the -A and -B context when grep moves on to the next file. */
  begin(): void {
    this.#held = [];
    this.#left = 0;
    this.#isApart = this.#hasShown;
  }

  /** Prints a non-matching line if it is trailing context (-A), or else keeps
   *  it as possible leading context (-B). */
  pass(line: string): void {
    if (this.#left > 0) {
      this.#left -= 1;
      this.#streams.out(`${line}\n`);
      return;
    }
    this.#held.push(line);
    if (this.#held.length <= this.#before) return;
    this.#held.shift();
    this.#isApart = this.#hasShown;
  }

  show(lines: readonly string[]): void {
    const isSplit = this.#isApart && this.#before + this.#after > 0;
    for (const line of [...isSplit ? ['--'] : [], ...this.#held, ...lines]) {
      this.#streams.out(`${line}\n`);
    }
    this.#held = [];
    this.#left = this.#after;
    this.#hasShown = true;
    this.#isApart = false;
  }
}

function* filesBelow(
  shell: Shell,
  paths: readonly string[],
): Process<readonly string[]> {
  yield* shell.container.mounted();
  const { files } = shell.container;
  const below = (path: string): string[] => (
    files.isDirectory(shell.path(path))
      ? files.list(shell.path(path)).flatMap((name) =>
        below(`${path.replace(/\/$/, '')}/${name}`))
      : [path]);
  return (paths.length > 0 ? paths : ['.']).flatMap(below);
}
