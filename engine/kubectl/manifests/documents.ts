// Parses a YAML or JSON stream into one JSON value per document.
// Upstream: apimachinery/pkg/util/yaml YAMLOrJSONDecoder. The behavior matches
// kubectl's, except that line numbers count from the start of the stream, not
// of the document.

import { Composer, LineCounter, Parser } from 'yaml';
import type { CST } from 'yaml';
import { deepFreeze } from '../../kernel/freeze.ts';
import { remembering } from '../../machinery/base/memo.ts';
import { wellFormed } from '../../machinery/base/well-formed-string.ts';
import { splitJson } from './json-stream.ts';
import { tokensOf } from './yaml-lexer.ts';
import { YamlProblem, YamlReader } from './yaml-reader.ts';
import { yamlSentence } from './yaml-errors.ts';

const LENGTH_MAX = 1_000_000;
/** The nesting limit. The most deeply nested API objects, CRD schemas, need a
 *  few dozen levels. */
const DEPTH_MAX = 200;

export interface Documents {
  /** The documents in order, frozen, without empty ones. */
  readonly values: readonly unknown[];
  /** Keys that appear twice in the same map. The last value wins. */
  readonly repeated?: readonly string[];
  /** The parse error, if parsing stopped before the end of the input. */
  readonly problem?: string;
}

/** Parses a YAML or JSON stream. Results are cached, because the same manifests
 *  are applied every time a simulation scenario runs. */
export const documentsIn = remembering(8, (text): Documents => {
  const values: unknown[] = [];
  const repeated: string[] = [];
  try {
    // Old editors end lines with a carriage return alone.
    const plain = wellFormed(text).replace(/^\ufeff/, '')
      .replace(/\r\n?/g, '\n');
    for (const value of valuesIn(plain, repeated)) {
      if (value !== null && value !== undefined) values.push(value);
    }
    return deepFreeze({ values, repeated });
  } catch (error) {
    if (!(error instanceof YamlProblem)) throw error;
    return deepFreeze({ values, problem: error.message });
  }
});

function valuesIn(text: string, repeated: string[]): Iterable<unknown> {
  if (text.length > LENGTH_MAX) {
    throw new YamlProblem(`expected at most ${LENGTH_MAX} characters, found ${
      text.length}`);
  }
  const json = /^\s*\{/.test(text) ? splitJson(text, DEPTH_MAX) : undefined;
  return json ?? yamlValues(text, repeated);
}

function* yamlValues(text: string, repeated: string[]): Generator<unknown> {
  const lines = new LineCounter();
  const tokens = parsed(text, lines);
  // Keep every scalar as a string, and skip the library's duplicate-key check,
  // which takes quadratic time.
  const composer = new Composer({ schema: 'failsafe', uniqueKeys: false });
  for (const document of composer.compose(notTooDeep(tokens, lines))) {
    const [problem, second] = document.errors;
    if (problem !== undefined) {
      throw new YamlProblem(yamlSentence(text, problem, second));
    }
    yield new YamlReader(repeated).read(document.contents);
  }
}

function* parsed(text: string, lines: LineCounter): Generator<CST.Token> {
  const parser = new Parser(lines.addNewLine);
  lines.addNewLine(0);
  for (const token of tokensOf(text)) {
    yield* parser.next(token);
    // The parser's stack holds the document and every open node, so its size
    // gives the nesting depth. Stopping now avoids building a huge tree only to
    // reject it.
    const tooDeep = parser.stack[DEPTH_MAX + 1];
    if (tooDeep !== undefined) throw depthProblem(tooDeep, lines);
  }
  yield* parser.end();
}

/** Passes tokens through, but throws if one is nested deeply enough to overflow
 *  JavaScript's call stack. Checking the parser's stack is not enough: a
 *  finished node can turn out to be a map key, which nests it one level
 *  deeper. */
function* notTooDeep(
  tokens: Iterable<CST.Token>,
  lines: LineCounter,
): Generator<CST.Token> {
  for (const token of tokens) {
    const open: [CST.Token, number][] = [[token, 0]];
    for (let next = open.pop(); next !== undefined; next = open.pop()) {
      const [inner, depth] = next;
      if (depth > DEPTH_MAX) throw depthProblem(inner, lines);
      for (const child of childrenOf(inner)) open.push([child, depth + 1]);
    }
    yield token;
  }
}

function depthProblem({ offset }: CST.Token, lines: LineCounter): YamlProblem {
  const { line } = lines.linePos(offset);
  return new YamlProblem(
    `yaml: line ${line}: exceeded max depth of ${DEPTH_MAX}`);
}

function childrenOf(token: CST.Token): readonly CST.Token[] {
  if (token.type === 'document') return token.value ? [token.value] : [];
  if (!('items' in token)) return [];
  const found: CST.Token[] = [];
  for (const item of token.items) {
    if (item.key) found.push(item.key);
    if (item.value) found.push(item.value);
  }
  return found;
}
