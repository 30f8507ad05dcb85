// Parses the commonly used subset of Go templates: paths, range, if, with,
// variables and a few functions.
// Upstream: text/template and cli-runtime's functions. Fewer functions are
// supported. Using an unsupported function gives an error that names it.

import { unquoted } from '../../machinery/formats/json-path.ts';
import { FUNCTIONS, problem } from './functions.ts';

export type Operand =
  | { readonly value: unknown }
  /** A field path: `.a.b`, or `$v.a.b`, where `of` is the variable. */
  | { readonly of: string; readonly names: readonly string[] }
  /** Fields of a pipeline's result: `(index .items 0).metadata.name`. */
  | { readonly pipeline: Pipeline; readonly names: readonly string[] };

export interface Command {
  /** The function's name. Absent if the command is just a value. */
  readonly name?: string;
  readonly operands: readonly Operand[];
}

/** Commands joined by `|`. Each gets the result of the one before as its last
 *  argument. */
export type Pipeline = readonly Command[];

export type Node =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'output' | 'range' | 'if' | 'with';
    readonly pipeline: Pipeline;
    /** The variables that receive the pipeline's value, for use in the nodes
     *  that follow. */
    readonly variables: readonly string[];
    readonly body: readonly Node[]; readonly otherwise: readonly Node[] };

const TOKEN = new RegExp([
  /\s+/, /"(?:\\.|[^"\\\n])*"/, /`[^`]*`/, /'(?:\\.|[^'\\])'/, /:=/,
  /\)[\w.]*/, /[|(,=]/, /-?\d[\w.]*/, /(?:\$\w*|\.)[\w.]*/, /\w+/, /[^]/,
].map(({ source }) => source).join('|'), 'g');

/** Matches one `{{ ... }}` action. Braces inside quotes do not close it. */
const ACTION
  = /(\{\{(?:"(?:\\.|[^"\\])*"|`[^`]*`|(?!\}\})[^"`])*\}\})/;

/** Parses a template. Throws a UsageError, with Go's message where useful. */
export function parseGoTemplate(template: string): readonly Node[] {
  const pieces = template.split(ACTION);
  const actions: (string | readonly string[])[] = [];
  let trims = false;
  for (const piece of pieces) {
    if (!piece.startsWith('{{') || !piece.endsWith('}}')) {
      if (piece.includes('{{')) throw problem('unclosed action');
      actions.push(trims ? piece.trimStart() : piece);
      continue;
    }
    const last = actions.at(-1);
    if (piece.startsWith('{{- ') && typeof last === 'string') {
      actions[actions.length - 1] = last.trimEnd();
    }
    trims = piece.endsWith(' -}}');
    const inner = piece.slice(2, -2).replace(/^-\s|\s-$/g, '');
    if (/^\/\*/.test(inner)) continue;
    actions.push((inner.match(TOKEN) ?? []).filter((token) => token.trim()));
  }
  const nodes = nodesIn(actions, false);
  if (actions.length > 0) throw problem(`unexpected {{${actions[0]![0]}}}`);
  return nodes;
}

/** Parses nodes up to an `end` or `else`, which is left for the caller. */
function nodesIn(
  actions: (string | readonly string[])[],
  isInner: boolean,
): readonly Node[] {
  const nodes: Node[] = [];
  while (actions.length > 0) {
    const [action] = actions;
    if (typeof action !== 'string' && /^(end|else)$/.test(action![0] ?? '')) {
      return nodes;
    }
    actions.shift();
    if (typeof action === 'string') {
      if (action !== '') nodes.push({ kind: 'text', text: action });
    } else nodes.push(nodeOf(action!, actions));
  }
  if (isInner) throw problem('unexpected EOF');
  return nodes;
}

function nodeOf(
  tokens: readonly string[],
  actions: (string | readonly string[])[],
): Node {
  const [first = ''] = tokens;
  const isBlock = /^(range|if|with)$/.test(first);
  const rest = isBlock ? tokens.slice(1) : tokens;
  const sets = rest.findIndex((token) => token === ':=' || token === '=');
  const variables = sets < 0 ? []
    : rest.slice(0, sets).filter((token) => token !== ',');
  const left = [...rest.slice(sets + 1)];
  const pipeline = pipelineIn(left);
  if (left.length > 0) throw problem(`unexpected "${left[0]}" in operand`);
  const kind = isBlock ? first as 'range' : 'output';
  if (!isBlock) return { kind, pipeline, variables, body: [], otherwise: [] };
  const body = nodesIn(actions, true);
  const [word, ...more] = actions.shift() as readonly string[];
  let otherwise: readonly Node[] = [];
  if (word === 'else' && more.length > 0) otherwise = [nodeOf(more, actions)];
  else if (word === 'else') {
    otherwise = nodesIn(actions, true);
    actions.shift();
  }
  return { kind, pipeline, variables, body, otherwise };
}

/** Parses a pipeline and removes its tokens from the front of `tokens`. */
function pipelineIn(tokens: string[]): Pipeline {
  const commands: Command[] = [];
  do {
    const operands: Operand[] = [];
    // A command starts with a function name, unless it is just a value.
    const name = /^[a-z]\w*$/i.test(tokens[0] ?? '')
      && !/^(true|false|nil)$/.test(tokens[0]!) ? tokens.shift() : undefined;
    while (tokens.length > 0 && !/^[|)]/.test(tokens[0]!)) {
      operands.push(operandIn(tokens));
    }
    if (name !== undefined && !Object.hasOwn(FUNCTIONS, name)) {
      throw problem(`function "${name}" not defined`);
    }
    if (name === undefined && operands.length !== 1) {
      throw problem('missing value for command');
    }
    commands.push({ operands, ...(name === undefined ? {} : { name }) });
  } while (tokens[0] === '|' && tokens.shift());
  return commands;
}

const WORDS: Readonly<Record<string, unknown>> = {
  true: true, false: false, nil: null,
};

function operandIn(tokens: string[]): Operand {
  const token = tokens.shift()!;
  if (token === '(') {
    const pipeline = pipelineIn(tokens);
    const end = tokens.shift();
    if (end === undefined) throw problem('unclosed left paren');
    return { pipeline, names: end.split('.').slice(1) };
  }
  if (Object.hasOwn(WORDS, token)) return { value: WORDS[token] };
  if (/^["`]./.test(token)) {
    const inner = token.slice(1, -1);
    return { value: token.startsWith('"') ? unquoted(inner) : inner };
  }
  if (/^-?\d/.test(token)) return { value: Number(token) };
  if (/^'./.test(token)) {
    return { value: unquoted(token.slice(1, -1)).codePointAt(0) };
  }
  if (token === '"') throw problem('unterminated quoted string');
  if (!/^[.$]/.test(token)) {
    const code = token.codePointAt(0)!.toString(16).toUpperCase();
    throw problem(`bad character U+${code.padStart(4, '0')} '${token}'`);
  }
  const [of = '', ...names] = token.split('.');
  return { of, names: names.filter((name) => name !== '') };
}
