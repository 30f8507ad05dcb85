// A cursor over the source text of a regular expression, used by its parser.

/** A regular expression syntax error, worded as in Go's regexp package. */
export class PatternError extends SyntaxError {
  constructor(what: string, where: string) {
    super(`error parsing regexp: ${what}: \`${where}\``);
  }
}

export class TextReader {
  readonly whole: string;
  #at = 0;

  constructor(whole: string) {
    this.whole = whole;
  }

  get at(): number {
    return this.#at;
  }

  get isOver(): boolean {
    return this.#at >= this.whole.length;
  }

  get next(): string {
    return this.whole.charAt(this.#at);
  }

  /** Consumes and returns the match of a sticky regex at the current
   *  position. */
  take(pattern: RegExp): RegExpExecArray | undefined {
    pattern.lastIndex = this.#at;
    const found = pattern.exec(this.whole) ?? undefined;
    this.#at += found?.[0].length ?? 0;
    return found;
  }

  since(start: number): string {
    return this.whole.slice(start, this.#at);
  }
}

/** Returns a JavaScript regex escape for a code point, valid both inside and
 *  outside a character class. */
export function one(code: number): string {
  return `\\u{${code.toString(16)}}`;
}
