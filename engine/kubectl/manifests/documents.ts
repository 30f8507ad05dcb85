// The documents in a text, YAML or JSON, as JSON values.
// Upstream: apimachinery/pkg/util/yaml YAMLOrJSONDecoder. Same; different: a
// line is counted in the whole text and not in its document.

import { Composer, LineCounter, Parser } from 'yaml';
import type { CST } from 'yaml';
import { deepFreeze } from '../../kernel/freeze.ts';
import { remembering } from '../../machinery/base/memo.ts';
import { wellFormed } from '../../machinery/base/well-formed-string.ts';
import { splitJson } from './json-stream.ts';
import { tokensOf } from './quoted-lines.ts';
import { YamlProblem, YamlReader } from './yaml-reader.ts';
import { yamlSentence } from './yaml-words.ts';

const LENGTH_MAX = 1_000_000;
/** The deepest types of the API, those of schemas, need a few dozen. */
const DEPTH_MAX = 200;

export interface Documents {
  /** The documents in order, frozen, without empty ones. */
  readonly values: readonly unknown[];
  /** Keys that stand twice in one map, of which the last counts. */
  readonly repeated?: readonly string[];
  /** Why the text could not be read to its end. */
  readonly problem?: string;
}

/** A scenario's manifests come again with each of its runs. */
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
  // Every scalar comes as the text that it is, and keys are not compared with
  // one another, which would take the square of their number.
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
    // The stack has the document and each node that is still open. Stopping
    // here avoids building a huge tree only to refuse it.
    const tooDeep = parser.stack[DEPTH_MAX + 1];
    if (tooDeep !== undefined) throw depthProblem(tooDeep, lines);
  }
  yield* parser.end();
}

/** Passes tokens on, unless one is nested so deeply that whoever walks it
 *  would come to the end of some host's stack. A finished tree can be deeper
 *  than the parser's stack was, because a node may turn out to be a key. */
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
