// Translates the `yaml` package's syntax errors into kubectl's messages.
// Upstream: go.yaml.in/yaml/v2 scannerc.go and parserc.go. The messages and
// line numbers for common mistakes match kubectl's. Other errors keep the
// `yaml` package's message.

import type { YAMLError } from 'yaml';

type Found = Pick<YAMLError, 'code' | 'message' | 'pos'>;

/** Returns kubectl's message for the `first` error. `second` is the next error,
 *  if any, which helps to identify the mistake. */
export function yamlSentence(
  text: string,
  first: Found,
  second: Found | undefined,
): string {
  const [at] = first.pos;
  // An error at the end of a line refers to the next token.
  const blanks = /^ *\n\s*(?=\S)/.exec(text.slice(at))?.[0].length ?? 0;
  const words = new ErrorFormatter(text, at + blanks);
  switch (first.code) {
    case 'BLOCK_AS_IMPLICIT_KEY': return words.nested();
    case 'MULTILINE_IMPLICIT_KEY':
      if (second?.code === 'BLOCK_IN_FLOW') {
        return words.parsed("did not find expected ',' or '}'", words.nextLine);
      }
      return words.hasSibling ? words.noColon() : words.nested();
    case 'MISSING_CHAR':
      if (first.message.startsWith('Missing closing')) {
        return words.scanned('found unexpected end of stream');
      }
      if (first.message.startsWith('Implicit')) return words.noColon();
      return words.misplaced();
    case 'BAD_INDENT': {
      const end = /end with a ([\]}])/.exec(first.message)?.[1];
      return end === undefined ? words.misplaced()
        : words.parsed(`did not find expected ',' or '${end}'`);
    }
    case 'TAB_AS_INDENT': return words.tab();
    case 'BAD_SCALAR_START': return words.scanned(NO_TOKEN);
    case 'BAD_DQ_ESCAPE':
      return words.scanned('found unknown escape character');
    case 'UNEXPECTED_TOKEN': return words.unexpected();
    default: return words.scanned(first.message);
  }
}

const NO_TOKEN = 'found character that cannot start any token';

class ErrorFormatter {
  readonly #text: string;
  readonly #at: number;
  /** The lines above the error, and the error's own line up to its position. */
  readonly #above: readonly string[];
  readonly #own: string;

  constructor(text: string, at: number) {
    this.#text = text;
    this.#at = at;
    const lines = text.slice(0, at).split('\n');
    this.#own = lines.at(-1)!;
    this.#above = lines.slice(0, -1)
      .filter((line) => /^[^#]*[^\s#]/.test(line));
  }

  /** Formats a parser error. Upstream numbers these lines from 0, and omits the
   *  number on the first line. */
  parsed(what: string, at = this.#at): string {
    const line = this.#lineAt(at);
    return line === 0 ? `yaml: ${what}` : `yaml: line ${line}: ${what}`;
  }

  /** Formats a scanner error. Upstream numbers these lines from 1, and omits
   *  the number on the first line. */
  scanned(what: string, at = this.#at): string {
    const line = this.#lineAt(at);
    return line === 0 ? `yaml: ${what}` : `yaml: line ${line + 1}: ${what}`;
  }

  #lineAt(at: number): number {
    return this.#text.slice(0, at).split('\n').length - 1;
  }

  get nextLine(): number {
    const end = this.#text.indexOf('\n', this.#at);
    return end < 0 ? this.#text.length : end + 1;
  }

  /** The message for a colon or dash that appears inside a value. */
  nested(): string {
    const rest = this.#text.slice(this.#at);
    if (/^\s*-\s/.test(rest)) {
      return this.parsed('did not find expected key',
        this.#at + rest.search(/\S/));
    }
    return this.scanned('mapping values are not allowed in this context',
      this.#at + Math.max(rest.search(/:(\s|$)/), 0));
  }

  noColon(): string {
    return this.scanned("could not find expected ':'", this.nextLine);
  }

  tab(): string {
    const isOpen = /[:"'\]}]\s*$/.test(this.#above.at(-1) ?? ':');
    return this.scanned(isOpen ? NO_TOKEN
      : 'found a tab character that violates indentation');
  }

  unexpected(): string {
    const sign = this.#text[this.#at]!;
    if (sign === '-') {
      return this.scanned('block sequence entries are not allowed in this '
        + 'context');
    }
    return /[\]}]/.test(sign)
      ? this.parsed('did not find expected node content') : this.misplaced();
  }

  /** The message for a misindented line, or for extra text after a value. */
  misplaced(): string {
    const isBehind = this.#own.trim() !== '';
    const lines = isBehind ? [...this.#above, this.#own] : this.#above;
    const blanks = this.#text.slice(this.#at).search(/[^ ]/);
    const column = isBehind ? Infinity : this.#own.length + blanks;
    return this.parsed(blocksIn(lines).findLast((block) =>
      block.column <= column)?.isList === true
      ? "did not find expected '-' indicator" : 'did not find expected key');
  }

  /** Whether an earlier key in the same map precedes this one. */
  get hasSibling(): boolean {
    return blocksIn(this.#above).some(({ column, isList }) =>
      !isList && column === this.#own.length);
  }
}

interface Block {
  readonly column: number;
  readonly isList: boolean;
}

/** Returns the maps and lists still open after these lines, outermost first. */
function blocksIn(lines: readonly string[]): readonly Block[] {
  let open: readonly Block[] = [];
  for (const line of lines) {
    const [, blanks = '', dashes = '', rest = '']
      = /^( *)((?:- +)*)(.*)$/.exec(line) ?? [];
    open = open.filter(({ column }) => column <= blanks.length);
    let column = blanks.length;
    for (const dash of dashes.match(/- +/g) ?? []) {
      // A list may start in the same column as its parent key.
      if (open.at(-1)?.column !== column) {
        open = [...open, { column, isList: true }];
      }
      column += dash.length;
    }
    if (/:(\s|$)/.test(rest) && open.at(-1)?.column !== column) {
      open = [...open, { column, isList: false }];
    }
  }
  return open;
}
