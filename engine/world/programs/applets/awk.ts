// An awk interpreter that supports fields, patterns, counts and sums.
// Upstream: busybox, editors/awk.c. See awk-parser.ts for the unsupported
// syntax. Unlike upstream, any string that looks like a number is treated as a
// number.

import type { Process } from '../../../kernel/process.ts';
import type { Streams } from '../program.ts';
import type { Shell } from '../shell/shell.ts';
import { AwkParser, AwkProblem } from './awk-parser.ts';
import type { Expression, Rule, Statement } from './awk-parser.ts';
import { formatted, unescaped } from './printf.ts';
import { eachLine } from './read-lines.ts';
import { optionsOf, valueOf } from './getopt.ts';
import { regexOf } from './regex.ts';

type Value = string | number;

/** Caps loop iterations, because an infinite loop would hang the simulation. */
const ROUNDS_MAX = 1_000_000;

/** Thrown to implement `next`, `exit`, `break` and `continue`. */
class Jump {
  readonly kind: 'next' | 'exit' | 'break' | 'continue';

  constructor(kind: Jump['kind']) {
    this.kind = kind;
  }
}

export function* awk(
  shell: Shell,
  args: readonly string[],
  streams: Streams,
): Process<number> {
  const options = optionsOf(args, 'Fv');
  const [program = '', ...paths] = options.words;
  let rules: readonly Rule[];
  try {
    rules = new AwkParser(program).rules();
  } catch (error) {
    if (!(error instanceof AwkProblem)) throw error;
    streams.error(`awk: cmd. line:1: ${error.message}\n`);
    return 1;
  }
  const run = new Run(streams.out);
  run.set('FS', unescaped(valueOf(options, 'F') ?? ' '));
  for (const [name, value] of shell.variables) run.environment(name, value);
  for (const text of options.letters.get('v') ?? []) {
    const at = text.indexOf('=');
    run.set(text.slice(0, at), unescaped(text.slice(at + 1)));
  }
  let status = 0;
  const goesOn = run.rules(rules, 'BEGIN');
  if (goesOn && rules.some(({ when }) => when !== 'BEGIN')) {
    status = yield* eachLine(shell, streams, 'awk', paths, (line) => {
      run.take(line);
      return run.rules(rules, 'line');
    });
  }
  run.rules(rules, 'END');
  return run.code ?? status;
}

class Run {
  /** The exit code, once the program has called `exit`. */
  code: number | undefined;
  readonly #out: (text: string) => void;
  readonly #variables = new Map<string, Value>([
    ['NR', 0], ['NF', 0], ['OFS', ' '], ['ORS', '\n'], ['SUBSEP', '\x1c'],
  ]);
  readonly #arrays = new Map<string, Map<string, Value>>();
  #fields: string[] = [''];
  #rounds = 0;

  constructor(out: (text: string) => void) {
    this.#out = out;
  }

  set(name: string, value: Value): void {
    this.#variables.set(name, value);
  }

  environment(name: string, value: string): void {
    this.#array('ENVIRON').set(name, value);
  }

  take(line: string): void {
    this.set('NR', Number(this.#variables.get('NR')) + 1);
    this.#split(line);
  }

  /** Runs the rules for BEGIN, END or one input line. Returns false if the
   *  program exited. */
  rules(rules: readonly Rule[], moment: 'BEGIN' | 'END' | 'line'): boolean {
    try {
      for (const { when, action } of rules) {
        const isEdge = when === 'BEGIN' || when === 'END';
        if (isEdge ? when !== moment : moment !== 'line') continue;
        if (!isEdge && when !== undefined && !this.#holds(when)) continue;
        if (action === undefined) this.#out(`${this.#fields[0]}\n`);
        else this.#do(action);
      }
      return true;
    } catch (error) {
      if (!(error instanceof Jump)) throw error;
      return error.kind !== 'exit';
    }
  }

  #split(line: string): void {
    const separator = String(this.#variables.get('FS'));
    const fields = line === '' ? [] : separator === ' '
      ? line.trim().split(/\s+/) : line.split(separator.length > 1
        ? regexOf(separator, true) : separator);
    this.#fields = [line, ...fields];
    this.set('NF', fields.length);
  }

  // ---- statements ----

  #do(statement: Statement): void {
    switch (statement.kind) {
      case 'block': return statement.body.forEach((each) => this.#do(each));
      case 'expression': return void this.#value(statement.value);
      case 'print': {
        const { values } = statement;
        const texts = values.length === 0 ? [this.#fields[0]!]
          : values.map((value) => textOf(this.#value(value)));
        return this.#out(texts.join(String(this.#variables.get('OFS')))
          + String(this.#variables.get('ORS')));
      }
      case 'printf': {
        const [format = '', ...values] = statement.values
          .map((value) => textOf(this.#value(value)));
        return this.#out(formatted(format, values));
      }
      case 'exit': {
        this.code = statement.code === undefined
          ? 0 : numberOf(this.#value(statement.code));
        throw new Jump('exit');
      }
      case 'next': case 'break': case 'continue': {
        throw new Jump(statement.kind);
      }
      case 'if': {
        if (this.#holds(statement.condition)) this.#do(statement.yes);
        else if (statement.no !== undefined) this.#do(statement.no);
        return;
      }
      case 'loop': {
        const { first, condition, step, body } = statement;
        if (first !== undefined) this.#value(first);
        while (condition === undefined || this.#holds(condition)) {
          if (this.#round(body)) return;
          if (step !== undefined) this.#value(step);
        }
        return;
      }
      case 'each': {
        for (const key of [...this.#array(statement.array).keys()]) {
          this.set(statement.name, key);
          if (this.#round(statement.body)) return;
        }
      }
    }
  }

  /** Runs one loop iteration. Returns true if it executed `break`. */
  #round(body: Statement): boolean {
    this.#rounds += 1;
    if (this.#rounds > ROUNDS_MAX) throw new Jump('exit');
    try {
      this.#do(body);
      return false;
    } catch (error) {
      const isOurs = error instanceof Jump
        && (error.kind === 'break' || error.kind === 'continue');
      if (!isOurs) throw error;
      return error.kind === 'break';
    }
  }

  // ---- expressions ----

  #holds(expression: Expression): boolean {
    const value = this.#value(expression);
    return typeof value === 'number' ? value !== 0
      : isNumber(value) ? Number(value) !== 0 : value !== '';
  }

  #value(expression: Expression): Value {
    switch (expression.kind) {
      case 'text': return expression.text;
      case 'number': return expression.value;
      case 'regex': return this.#matches(this.#fields[0]!, expression);
      case 'field': {
        return this.#fields[numberOf(this.#value(expression.of))] ?? '';
      }
      case 'variable': {
        const { name, index } = expression;
        if (index === undefined) return this.#variables.get(name) ?? '';
        return this.#array(name).get(this.#key(index)) ?? '';
      }
      case 'not': return this.#holds(expression.of) ? 0 : 1;
      case 'minus': return -numberOf(this.#value(expression.of));
      case 'choice': {
        const { condition, yes, no } = expression;
        return this.#value(this.#holds(condition) ? yes : no);
      }
      case 'assign': return this.#assign(expression);
      case 'call': return this.#call(expression.name, expression.args);
      case 'operation': return this.#operation(expression);
    }
  }

  #assign(
    { to, operator, value, isLate }:
      Extract<Expression, { readonly kind: 'assign' }>,
  ): Value {
    const before = operator === '' ? '' : numberOf(this.#value(to));
    const right = this.#value(value);
    const after = operator === '' ? right
      : calculated(operator, before as number, numberOf(right));
    if (to.kind === 'field') {
      const at = numberOf(this.#value(to.of));
      if (at === 0) this.#split(textOf(after));
      else {
        while (this.#fields.length <= at) this.#fields.push('');
        this.#fields[at] = textOf(after);
        this.set('NF', this.#fields.length - 1);
        this.#fields[0] = this.#fields.slice(1)
          .join(String(this.#variables.get('OFS')));
      }
    } else if (to.kind === 'variable') {
      if (to.index === undefined) this.set(to.name, after);
      else this.#array(to.name).set(this.#key(to.index), after);
    }
    return isLate === true ? before : after;
  }

  #operation(
    { operator, left, right }:
      Extract<Expression, { readonly kind: 'operation' }>,
  ): Value {
    if (operator === '&&') {
      return this.#holds(left) && this.#holds(right) ? 1 : 0;
    }
    if (operator === '||') {
      return this.#holds(left) || this.#holds(right) ? 1 : 0;
    }
    const a = this.#value(left);
    if (operator === '~') return this.#matches(textOf(a), right);
    if (operator === '!~') return 1 - this.#matches(textOf(a), right);
    const b = this.#value(right);
    if (operator === ' ') return textOf(a) + textOf(b);
    if (!/[<>=!]/.test(operator)) {
      return calculated(operator, numberOf(a), numberOf(b));
    }
    const areNumbers = isNumber(a) && isNumber(b);
    const [x, y] = areNumbers ? [Number(a), Number(b)] : [textOf(a), textOf(b)];
    const order = x < y ? -1 : x > y ? 1 : 0;
    const holds = operator === '==' ? order === 0
      : operator === '!=' ? order !== 0
        : operator.endsWith('=') && order === 0
          || (operator.startsWith('<') ? order < 0 : order > 0);
    return holds ? 1 : 0;
  }

  #matches(text: string, pattern: Expression): number {
    return this.#regex(pattern).test(text) ? 1 : 0;
  }

  #regex(pattern: Expression, flags = ''): RegExp {
    const source = pattern.kind === 'regex'
      ? pattern.source : textOf(this.#value(pattern));
    return regexOf(source, true, flags);
  }

  #call(name: string, args: readonly Expression[]): Value {
    if (name === 'sub' || name === 'gsub') return this.#replace(name, args);
    if (name === 'split') {
      const [text, array, separator] = args;
      const parts = textOf(this.#value(text!)).split(separator === undefined
        ? /\s+/ : this.#regex(separator));
      const to = this.#array((array as { readonly name: string }).name);
      to.clear();
      parts.forEach((part, i) => to.set(String(i + 1), part));
      return parts.length;
    }
    const values = args.map((each) => this.#value(each));
    const text = textOf(values[0] ?? this.#fields[0]!);
    switch (name) {
      case 'length': return text.length;
      case 'toupper': return text.toUpperCase();
      case 'tolower': return text.toLowerCase();
      case 'int': return Math.trunc(numberOf(text));
      case 'index': return text.indexOf(textOf(values[1] ?? '')) + 1;
      case 'substr': {
        const from = numberOf(values[1] ?? 1) - 1;
        const length = values[2] === undefined ? Infinity : numberOf(values[2]);
        return text.slice(Math.max(0, from), from + length);
      }
      case 'sprintf': return formatted(text, values.slice(1).map(textOf));
      default: return '';
    }
  }

  #replace(name: string, [pattern, text, to]: readonly Expression[]): number {
    const place: Expression = to
      ?? { kind: 'field', of: { kind: 'number', value: 0 } };
    const by = textOf(this.#value(text!));
    let count = 0;
    const result = textOf(this.#value(place)).replace(
      this.#regex(pattern!, name === 'gsub' ? 'g' : ''), (found) => {
        count += 1;
        return by.replace(/\\&|&/g, (mark) => (mark === '&' ? found : '&'));
      });
    const value: Expression = { kind: 'text', text: result };
    if (count > 0) {
      this.#assign({ kind: 'assign', to: place, operator: '', value });
    }
    return count;
  }

  #key(index: readonly Expression[]): string {
    return index.map((each) => textOf(this.#value(each))).join('\x1c');
  }

  #array(name: string): Map<string, Value> {
    const known = this.#arrays.get(name) ?? new Map<string, Value>();
    this.#arrays.set(name, known);
    return known;
  }
}

function isNumber(value: Value): boolean {
  return typeof value === 'number'
    || /^\s*[-+]?(\d+\.?\d*|\.\d+)(e[-+]?\d+)?\s*$/i.test(value);
}

function numberOf(value: Value): number {
  return typeof value === 'number' ? value : parseFloat(value) || 0;
}

/** Converts a value to a string. Like awk, it formats non-integers with
 *  %.6g. */
function textOf(value: Value): string {
  if (typeof value === 'string') return value;
  return Number.isInteger(value)
    ? String(value) : String(Number(value.toPrecision(6)));
}

function calculated(operator: string, a: number, b: number): number {
  switch (operator) {
    case '+': return a + b;
    case '-': return a - b;
    case '*': return a * b;
    case '%': return b === 0 ? 0 : a % b;
    default: return b === 0 ? 0 : a / b;
  }
}
