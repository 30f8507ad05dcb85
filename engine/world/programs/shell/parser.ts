// Makes a tree of a script. Upstream: busybox, shell/ash.c (parser).

import { deepFreeze } from '../../../kernel/freeze.ts';
import { remembering } from '../../../machinery/base/memo.ts';
import { SyntaxProblem } from './expansion.ts';
import { Lexer } from './lexer.ts';
import type { Token } from './lexer.ts';
import {
  ALL_ARGUMENTS, assignmentOf, calculation, DECLARE, declaration, plain,
} from './ast-builders.ts';
import { bareText } from './tree.ts';
import type {
  Assignment, Case, ListItem, Node, Redirect, Simple, Word,
} from './tree.ts';

const RESERVED = new Set([
  'if', 'then', 'elif', 'else', 'fi', 'while', 'until', 'do', 'done', 'for',
  'in', '{', '}', '!', 'case', 'esac', '[[',
]);
const BEGINS = ['if', 'while', 'until', 'for', '{', '!', 'case', '[['];

/** Throws a SyntaxProblem. The tree is shared and frozen: many containers run
 *  the same script. */
export const parse = remembering(500, (text): Node =>
  deepFreeze(new Parser(text).script()));

class Parser {
  readonly #lexer: Lexer;
  #token: Token;

  constructor(text: string) {
    this.#lexer = new Lexer(text);
    this.#token = this.#lexer.next();
  }

  script(): Node {
    const list = this.#list();
    if (this.#token.kind !== 'end') throw this.#unexpected();
    return list;
  }

  // ---- tokens ----

  #advance(): void {
    this.#token = this.#lexer.next();
  }

  #isOperator(text: string): boolean {
    return this.#token.kind === 'operator' && this.#token.text === text;
  }

  /** The reserved word that stands here, if one does. */
  #reserved(): string | undefined {
    if (this.#token.kind !== 'word') return undefined;
    const text = bareText(this.#token.word);
    return text !== undefined && RESERVED.has(text) ? text : undefined;
  }

  #expect(word: string): void {
    if (this.#reserved() !== word) throw this.#unexpected();
    this.#advance();
  }

  #unexpected(): SyntaxProblem {
    const token = this.#token;
    const text = token.kind === 'end' ? 'end of file'
      : token.kind === 'word' ? `"${bareText(token.word) ?? 'word'}"`
        : token.kind === 'here' ? '"<<"'
          : `"${token.text === '\n' ? 'newline' : token.text}"`;
    return new SyntaxProblem(`syntax error: unexpected ${text}`);
  }

  #skipNewlines(): void {
    while (this.#isOperator('\n')) this.#advance();
  }

  // ---- grammar ----

  #list(): Node {
    const items: ListItem[] = [];
    for (;;) {
      this.#skipNewlines();
      if (!this.#startsCommand()) break;
      const node = this.#andOr();
      const isBackground = this.#isOperator('&');
      items.push({ node, isBackground });
      const isSeparated = isBackground || this.#isOperator(';')
        || this.#isOperator('\n');
      if (!isSeparated) break;
      this.#advance();
    }
    const [only] = items;
    if (items.length === 1 && !only!.isBackground) return only!.node;
    return { kind: 'list', items };
  }

  #startsCommand(): boolean {
    const { kind } = this.#token;
    if (kind === 'redirect' || kind === 'here') return true;
    if (kind !== 'word') return this.#isOperator('(');
    const reserved = this.#reserved();
    return reserved === undefined || BEGINS.includes(reserved);
  }

  #andOr(): Node {
    let left = this.#pipe();
    while (this.#isOperator('&&') || this.#isOperator('||')) {
      const kind = this.#isOperator('&&') ? 'and' : 'or';
      this.#advance();
      this.#skipNewlines();
      left = { kind, left, right: this.#pipe() };
    }
    return left;
  }

  #pipe(): Node {
    if (this.#reserved() === '!') {
      this.#advance();
      return { kind: 'not', node: this.#pipe() };
    }
    const stages = [this.#command()];
    while (this.#isOperator('|')) {
      this.#advance();
      this.#skipNewlines();
      stages.push(this.#command());
    }
    return stages.length === 1 ? stages[0]! : { kind: 'pipe', stages };
  }

  #command(): Node {
    const node = this.#bareCommand();
    const redirects = this.#redirects();
    return redirects.length === 0 ? node
      : { kind: 'redirected', node, redirects };
  }

  #bareCommand(): Node {
    if (this.#isOperator('(')) {
      const expression = this.#lexer.expression();
      this.#advance();
      if (expression !== undefined) return calculation(expression);
      const body = this.#list();
      if (!this.#isOperator(')')) throw this.#unexpected();
      this.#advance();
      return { kind: 'subshell', body };
    }
    switch (this.#reserved()) {
      case 'if': return this.#if();
      case 'while': return this.#loop(false);
      case 'until': return this.#loop(true);
      case 'for': return this.#for();
      case '{': return this.#group();
      case 'case': return this.#case();
      case '[[': return this.#conditional();
      case undefined: return this.#simpleOrFunction();
      default: throw this.#unexpected();
    }
  }

  #group(): Node {
    this.#advance();
    const body = this.#list();
    this.#expect('}');
    return { kind: 'group', body };
  }

  #if(): Node {
    const clauses: { condition: Node; body: Node }[] = [];
    let isElse = false;
    do {
      this.#advance();
      const condition = this.#list();
      this.#expect('then');
      clauses.push({ condition, body: this.#list() });
    } while (this.#reserved() === 'elif');
    isElse = this.#reserved() === 'else';
    if (isElse) this.#advance();
    const otherwise = isElse ? this.#list() : undefined;
    this.#expect('fi');
    const node = { kind: 'if', clauses } as const;
    return otherwise === undefined ? node : { ...node, otherwise };
  }

  #loop(isUntil: boolean): Node {
    this.#advance();
    const condition = this.#list();
    this.#expect('do');
    const body = this.#list();
    this.#expect('done');
    return { kind: 'loop', condition, isUntil, body };
  }

  #for(): Node {
    this.#advance();
    if (this.#isOperator('(')) return this.#countedFor();
    const name = this.#wordText();
    this.#advance();
    this.#skipNewlines();
    const words: Word[] = [];
    if (this.#reserved() !== 'in') words.push(ALL_ARGUMENTS);
    else {
      this.#advance();
      while (this.#token.kind === 'word') {
        words.push(this.#token.word);
        this.#advance();
      }
    }
    return { kind: 'for', name, words, body: this.#rounds() };
  }

  /** Reads `do … done` behind the head of a `for`. */
  #rounds(): Node {
    if (this.#isOperator(';')) this.#advance();
    this.#skipNewlines();
    this.#expect('do');
    const body = this.#list();
    this.#expect('done');
    return body;
  }

  /** Reads `((i=0; i<3; i++))` as a loop that begins with the first part. */
  #countedFor(): Node {
    const parts = this.#lexer.expression()?.split(';') ?? [];
    if (parts.length !== 3) throw this.#unexpected();
    this.#advance();
    const [first, condition, next] = parts.map((part) =>
      calculation(part.trim() || '1')) as [Node, Node, Node];
    const loop: Node = {
      kind: 'loop', condition, isUntil: false, body: this.#rounds(), next,
    };
    return { kind: 'list', items: [first, loop].map((node) =>
      ({ node, isBackground: false })) };
  }

  #wordText(): string {
    const text = this.#token.kind === 'word'
      ? bareText(this.#token.word) : undefined;
    if (text === undefined) throw this.#unexpected();
    return text;
  }

  #case(): Case {
    this.#advance();
    const word = this.#anyWord();
    this.#skipNewlines();
    this.#expect('in');
    const clauses: { patterns: Word[]; body: Node }[] = [];
    this.#skipNewlines();
    while (this.#reserved() !== 'esac') {
      if (this.#isOperator('(')) this.#advance();
      const patterns = [this.#anyWord()];
      while (this.#isOperator('|')) {
        this.#advance();
        patterns.push(this.#anyWord());
      }
      if (!this.#isOperator(')')) throw this.#unexpected();
      this.#advance();
      clauses.push({ patterns, body: this.#list() });
      if (this.#isOperator(';;')) this.#advance();
      this.#skipNewlines();
    }
    this.#advance();
    return { kind: 'case', word, clauses };
  }

  #conditional(): Node {
    const words: Word[] = [];
    for (;;) {
      this.#advance();
      const token = this.#token;
      if (token.kind === 'end' || token.kind === 'here'
        || this.#isOperator(';') || this.#isOperator('\n')) {
        throw this.#unexpected();
      }
      const word: Word = token.kind === 'word' ? token.word
        : [{ kind: 'text', text: token.text, quoted: false }];
      if (bareText(word) === ']]') break;
      words.push(word);
    }
    this.#advance();
    return { kind: 'conditional', words };
  }

  #anyWord(): Word {
    const token = this.#token;
    if (token.kind !== 'word') throw this.#unexpected();
    this.#advance();
    return token.word;
  }

  #redirects(): Redirect[] {
    const redirects: Redirect[] = [];
    for (;;) {
      const token = this.#token;
      if (token.kind === 'here') redirects.push(token.redirect);
      else if (token.kind === 'redirect') {
        this.#advance();
        if (this.#token.kind !== 'word') throw this.#unexpected();
        const { text: operator, from } = token;
        redirects.push({ from, operator, to: this.#token.word });
      } else return redirects;
      this.#advance();
    }
  }

  /** Reads the words of an array, up to its closing bracket. */
  #items(): readonly Word[] {
    const items: Word[] = [];
    this.#advance();
    while (!this.#isOperator(')')) {
      if (this.#isOperator('\n')) this.#advance();
      else items.push(this.#anyWord());
    }
    this.#advance();
    return items;
  }

  /** A name with a pair of brackets behind it begins a function, as does one
   *  behind `function`. */
  #simpleOrFunction(): Node {
    const token = this.#token;
    if (token.kind === 'word' && bareText(token.word) === 'function') {
      this.#advance();
      const name = this.#wordText();
      this.#advance();
      return this.#function(name);
    }
    const declared: Assignment[] = [];
    const node = this.#simple(declared);
    const [name, more] = node.words;
    if (declared.length > 0) return declaration(node, declared);
    return !this.#isOperator('(') || name === undefined || more !== undefined
      ? node : this.#function(bareText(name) ?? '');
  }

  #function(name: string): Node {
    if (this.#isOperator('(')) {
      this.#advance();
      if (!this.#isOperator(')')) throw this.#unexpected();
      this.#advance();
    }
    this.#skipNewlines();
    return { kind: 'function', name, body: this.#command() };
  }

  /** Assignments behind `declare` and its like go into `declared`. */
  #simple(declared: Assignment[]): Simple {
    const assignments: Assignment[] = [];
    const words: Word[] = [];
    const redirects: Redirect[] = [];
    for (;;) {
      redirects.push(...this.#redirects());
      const token = this.#token;
      if (token.kind !== 'word') break;
      const head = words[0] && bareText(words[0]);
      const isDeclared = DECLARE.includes(head ?? '');
      const assignment = words.length === 0 || isDeclared || head === 'local'
        ? assignmentOf(token.word) : undefined;
      this.#advance();
      const isArray = assignment?.to.length === 0 && this.#isOperator('(');
      const isOwn = words.length === 0 || isDeclared || isArray;
      if (assignment === undefined || !isOwn) {
        words.push(token.word);
        continue;
      }
      const whole = isArray
        ? { ...assignment, items: this.#items() } : assignment;
      if (words.length === 0) assignments.push(whole);
      else {
        declared.push(whole);
        words.push(plain(assignment.name));
      }
    }
    return { kind: 'simple', assignments, words, redirects };
  }
}
