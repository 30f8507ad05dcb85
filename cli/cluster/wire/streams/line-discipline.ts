// A terminal line discipline: echoes keys, supports line editing, and delivers
// the line on Enter.
// Upstream: Linux's n_tty in canonical mode. Unlike Linux, this drops keys that
// send escape sequences, such as the arrow keys.

import type { Input } from './exec-session.ts';

/** Matches one key: an escape sequence, CRLF, or a single character. */
// eslint-disable-next-line no-control-regex
const KEY = /\x1b(?:\[[\d;]*|O)?[^]|\r\n|[^]/gu;

export class Keyboard {
  readonly #echo: (text: string) => void;
  readonly #send: (input: Input) => void;
  #line = '';

  constructor(echo: (text: string) => void, send: (input: Input) => void) {
    this.#echo = echo;
    this.#send = send;
  }

  type(text: string): void {
    for (const [key] of text.matchAll(KEY)) this.#press(key);
  }

  #press(key: string): void {
    switch (key) {
      case '\r': case '\n': case '\r\n':
        this.#echo('\n');
        return this.#hand({ text: `${this.#line}\n` });
      case '\x03':
        this.#echo('^C\n');
        return this.#hand('interrupt');
      case '\x04':
        return this.#hand(this.#line === '' ? 'end' : { text: this.#line });
      case '\b': case '\x7f': return this.#erase(/.$/u);
      case '\x15': return this.#erase(/.*/u);
      case '\x17': return this.#erase(/(?<!\S)\S*\s*$/u);
      default:
        if (key < ' ' && key !== '\t') return undefined;
        this.#line += key;
        return this.#echo(key);
    }
  }

  #hand(input: Input): void {
    this.#line = '';
    this.#send(input);
  }

  #erase(end: RegExp): void {
    const [erased = ''] = end.exec(this.#line) ?? [];
    this.#line = this.#line.slice(0, this.#line.length - erased.length);
    this.#echo('\b \b'.repeat([...erased].length));
  }
}
