// A shell pipe, which also serves as a command's standard input.
// Upstream: the Linux kernel's pipes, and here-documents. Unlike a real pipe,
// this one has an unbounded buffer.

import type { Process } from '../../kernel/process.ts';
import { ExitRequest, SIGNAL_NUMBERS } from './task.ts';
import type { Task } from './task.ts';

export class Pipe {
  #text: string;
  #isClosed: boolean;
  /** The task that is blocked waiting for input, if any. */
  #reader: Task | undefined;
  #isRead = true;

  /** If `text` is given, the pipe starts with that content and is already
   *  closed. */
  constructor(text?: string) {
    this.#text = text ?? '';
    this.#isClosed = text !== undefined;
  }

  /** Writes to the pipe. If the reading end is closed, the writer exits with
   *  SIGPIPE. */
  write(text: string): void {
    if (!this.#isRead) throw new ExitRequest(128 + SIGNAL_NUMBERS.SIGPIPE);
    this.#text += text;
    this.#reader?.wake();
  }

  /** Closes the writing end. */
  close(): void {
    this.#isClosed = true;
    this.#reader?.wake();
  }

  /** Closes the reading end. */
  leave(): void {
    this.#isRead = false;
  }

  /** Reads the next line, including its newline. Returns undefined at end of
   *  input. */
  *line(task: Task): Process<string | undefined> {
    for (;;) {
      const end = this.#text.indexOf('\n') + 1;
      if (end > 0 || this.#isClosed) {
        const line = end > 0 ? this.#text.slice(0, end) : this.#text;
        this.#text = this.#text.slice(line.length);
        return line === '' ? undefined : line;
      }
      yield* this.#more(task);
    }
  }

  /** Reads until the writing end is closed. */
  *rest(task: Task): Process<string> {
    while (!this.#isClosed) yield* this.#more(task);
    const text = this.#text;
    this.#text = '';
    return text;
  }

  /** Reads the buffered text, waiting if there is none. Returns undefined at
   *  end of input. */
  *some(task: Task): Process<string | undefined> {
    while (this.#text === '' && !this.#isClosed) yield* this.#more(task);
    const text = this.#text;
    this.#text = '';
    return text === '' ? undefined : text;
  }

  *#more(task: Task): Process {
    this.#reader = task;
    yield task.pause();
    this.#reader = undefined;
  }
}

/** An empty standard input, for programs that have none. */
export const NOTHING = new Pipe('');
