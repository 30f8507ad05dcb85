// Parses an awk program into a syntax tree.
// Upstream: busybox, editors/awk.c. User-defined functions, getline and pipes
// are not supported.

import { unescaped } from './printf.ts';

export type Expression =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'number'; readonly value: number }
  | { readonly kind: 'regex'; readonly source: string }
  | { readonly kind: 'field'; readonly of: Expression }
  /** A variable, or an array element if `index` is set. */
  | {
    readonly kind: 'variable';
    readonly name: string;
    readonly index?: readonly Expression[];
  }
  | {
    readonly kind: 'operation';
    readonly operator: string;
    readonly left: Expression;
    readonly right: Expression;
  }
  | { readonly kind: 'not' | 'minus'; readonly of: Expression }
  /** An assignment. `operator` is '' for '=', '+' for '+=', and so on. */
  | {
    readonly kind: 'assign';
    readonly to: Expression;
    readonly operator: string;
    readonly value: Expression;
    /** True for postfix forms such as x++, which evaluate to the old value. */
    readonly isLate?: boolean;
  }
  | {
    readonly kind: 'choice';
    readonly condition: Expression;
    readonly yes: Expression;
    readonly no: Expression;
  }
  | {
    readonly kind: 'call';
    readonly name: string;
    readonly args: readonly Expression[];
  };

export type Statement =
  | {
    readonly kind: 'print' | 'printf';
    readonly values: readonly Expression[];
  }
  | { readonly kind: 'block'; readonly body: readonly Statement[] }
  | { readonly kind: 'expression'; readonly value: Expression }
  | { readonly kind: 'next' | 'break' | 'continue' }
  | { readonly kind: 'exit'; readonly code?: Expression }
  | {
    readonly kind: 'if';
    readonly condition: Expression;
    readonly yes: Statement;
    readonly no?: Statement;
  }
  | {
    readonly kind: 'loop';
    readonly first?: Expression;
    readonly condition?: Expression;
    readonly step?: Expression;
    readonly body: Statement;
  }
  | {
    readonly kind: 'each';
    readonly name: string;
    readonly array: string;
    readonly body: Statement;
  };

export interface Rule {
  readonly when: 'BEGIN' | 'END' | Expression | undefined;
  /** Undefined for a rule without an action, which prints the line. */
  readonly action: Statement | undefined;
}

export class AwkProblem extends Error {}

const TOKEN = new RegExp('[ \\t]*(?:#[^\\n]*|\\\\\\n)*[ \\t]*('
  + '\\n|"(?:\\\\.|[^"\\\\])*"|\\d+(?:\\.\\d+)?|\\.\\d+|[A-Za-z_]\\w*'
  + '|&&|\\|\\||\\+\\+|--|[-+*/%<>=!]=|!~|[-+*/%<>=!~?:;,(){}$[\\]])', 'y');
const LEVELS: readonly (readonly string[])[] = [
  ['||'], ['&&'], ['~', '!~'], ['<', '<=', '==', '!=', '>', '>='], [' '],
  ['+', '-'], ['*', '/', '%'],
];
/** Tokens that cannot start an expression, and therefore end a
 *  concatenation. */
const ENDS_VALUE = /^([-+*/%<>=!~?:;,){}\]\n]|&&|\|\||in$|$)/;

export class AwkParser {
  readonly #text: string;
  #at = 0;
  #token = '';

  constructor(text: string) {
    this.#text = text;
    this.#next();
  }

  rules(): readonly Rule[] {
    const rules: Rule[] = [];
    for (;;) {
      this.#skip();
      if (this.#token === '') return rules;
      const name = this.#token;
      const isEdge = name === 'BEGIN' || name === 'END';
      if (isEdge) this.#next();
      const when = isEdge ? name
        : this.#token === '{' ? undefined : this.#value();
      const action = this.#token === '{' ? this.#statement() : undefined;
      rules.push({ when, action });
    }
  }

  #next(): void {
    TOKEN.lastIndex = this.#at;
    const found = TOKEN.exec(this.#text);
    if (found === null && this.#text.slice(this.#at).trim() !== '') {
      throw new AwkProblem('syntax error at source line 1');
    }
    this.#at += found?.[0].length ?? 0;
    this.#token = found?.[1] ?? '';
  }

  #skip(): void {
    while (this.#token === '\n' || this.#token === ';') this.#next();
  }

  #is(text: string): boolean {
    if (this.#token !== text) return false;
    this.#next();
    return true;
  }

  #expect(text: string): void {
    if (!this.#is(text)) throw new AwkProblem(`unexpected token "${
      this.#token}", expected "${text}"`);
  }

  #statement(): Statement {
    this.#skip();
    if (this.#is('{')) {
      const body: Statement[] = [];
      for (this.#skip(); !this.#is('}'); this.#skip()) {
        if (this.#token === '') throw new AwkProblem('unexpected end');
        body.push(this.#statement());
      }
      return { kind: 'block', body };
    }
    const word = this.#token;
    switch (word) {
      case 'print': case 'printf': {
        this.#next();
        return { kind: word, values: this.#values() };
      }
      case 'next': case 'break': case 'continue': {
        this.#next();
        return { kind: word };
      }
      case 'exit': {
        this.#next();
        return ENDS_VALUE.test(this.#token) ? { kind: 'exit' }
          : { kind: 'exit', code: this.#value() };
      }
      case 'if': {
        this.#next();
        this.#expect('(');
        const condition = this.#value();
        this.#expect(')');
        const yes = this.#statement();
        this.#skip();
        if (!this.#is('else')) return { kind: 'if', condition, yes };
        return { kind: 'if', condition, yes, no: this.#statement() };
      }
      case 'while': {
        this.#next();
        this.#expect('(');
        const condition = this.#value();
        this.#expect(')');
        return { kind: 'loop', condition, body: this.#statement() };
      }
      case 'for': return this.#for();
      default: return { kind: 'expression', value: this.#value() };
    }
  }

  #for(): Statement {
    this.#next();
    this.#expect('(');
    const each = /^\s*(\w+)\s+in\s+(\w+)\s*\)/
      .exec(this.#token + this.#text.slice(this.#at));
    if (each !== null) {
      while (!this.#is(')')) this.#next();
      const [, name = '', array = ''] = each;
      return { kind: 'each', name, array, body: this.#statement() };
    }
    const first = this.#token === ';' ? undefined : this.#value();
    this.#expect(';');
    const condition = this.#token === ';' ? undefined : this.#value();
    this.#expect(';');
    const step = this.#token === ')' ? undefined : this.#value();
    this.#expect(')');
    return {
      kind: 'loop', body: this.#statement(),
      ...(first && { first }), ...(condition && { condition }),
      ...(step && { step }),
    };
  }

  #values(): Expression[] {
    const values: Expression[] = [];
    if (/^[;}\n]?$/.test(this.#token)) return values;
    do values.push(this.#value()); while (this.#is(','));
    return values;
  }

  #value(): Expression {
    const left = this.#level(0);
    const operator = /^([-+*/%]?)=$/.exec(this.#token);
    if (operator !== null) {
      this.#next();
      return {
        kind: 'assign', to: left, operator: operator[1]!, value: this.#value(),
      };
    }
    if (!this.#is('?')) return left;
    const yes = this.#value();
    this.#expect(':');
    return { kind: 'choice', condition: left, yes, no: this.#value() };
  }

  #level(level: number): Expression {
    const operators = LEVELS[level];
    if (operators === undefined) return this.#atom();
    let left = this.#level(level + 1);
    for (;;) {
      const isJoined = operators[0] === ' ';
      if (isJoined ? ENDS_VALUE.test(this.#token)
        : !operators.includes(this.#token)) return left;
      const operator = isJoined ? ' ' : this.#token;
      if (!isJoined) this.#next();
      const right = this.#level(level + 1);
      left = { kind: 'operation', operator, left, right };
    }
  }

  #atom(): Expression {
    const token = this.#token;
    if (token === '/' || token === '/=') return this.#regex(token.length);
    this.#next();
    if (token === '(') {
      const values = this.#values();
      this.#expect(')');
      return values[0]!;
    }
    if (token === '!') return { kind: 'not', of: this.#atom() };
    if (token === '-') return { kind: 'minus', of: this.#atom() };
    if (token === '+') return this.#atom();
    if (token === '++' || token === '--') {
      return stepped(this.#atom(), token, false);
    }
    if (token.startsWith('"')) {
      return { kind: 'text', text: unescaped(token.slice(1, -1)) };
    }
    if (/^[\d.]/.test(token)) return { kind: 'number', value: Number(token) };
    const place = token === '$' ? { kind: 'field', of: this.#atom() } as const
      : this.#named(token);
    if (this.#token !== '++' && this.#token !== '--') return place;
    const sign = this.#token;
    this.#next();
    return stepped(place, sign, true);
  }

  #named(name: string): Expression {
    if (!/^\w/.test(name)) throw new AwkProblem(`unexpected token "${name}"`);
    if (this.#is('[')) {
      const index = this.#values();
      this.#expect(']');
      return { kind: 'variable', name, index };
    }
    if (name === 'length' && this.#token !== '(') {
      return { kind: 'call', name, args: [] };
    }
    if (!this.#is('(')) return { kind: 'variable', name };
    const args = this.#token === ')' ? [] : this.#values();
    this.#expect(')');
    return { kind: 'call', name, args };
  }

  /** Parses a regex literal. The tokenizer has already consumed the literal's
   *  first `length` characters, mistaking them for an operator. */
  #regex(length: number): Expression {
    const from = this.#at - length + 1;
    const found = /(?:\\.|\[[^\]]*\]|[^/\\])*/y;
    found.lastIndex = from;
    const source = found.exec(this.#text)?.[0] ?? '';
    this.#at = from + source.length + 1;
    this.#next();
    return { kind: 'regex', source };
  }
}

function stepped(to: Expression, sign: string, isLate: boolean): Expression {
  const value = { kind: 'number', value: 1 } as const;
  return { kind: 'assign', to, operator: sign[0]!, value, isLate };
}
