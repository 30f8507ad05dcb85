// The stdin that a client sends. It stays open after a program that reads it
// exits, so that a shell can read its next line after running a pipeline. On a
// terminal, Ctrl-D is end-of-file only for the current reader, and the next
// reader continues.

import { Pipe } from '../../../../engine/entry/wire-protocols.ts';
import type { Process, Task } from '../../../../engine/entry/wire-protocols.ts';

export class ClientInput extends Pipe {
  /** The input, split into a new pipe at each Ctrl-D, oldest first. Only the
   *  last pipe is open. */
  readonly #pipes = [new Pipe()];
  readonly #isTerminal: boolean;

  constructor(isTerminal: boolean) {
    super();
    this.#isTerminal = isTerminal;
  }

  override write(text: string): void {
    this.#pipes.at(-1)!.write(text);
  }

  override close(): void {
    const last = this.#pipes.at(-1)!;
    if (this.#isTerminal) this.#pipes.push(new Pipe());
    last.close();
  }

  override *line(task: Task): Process<string | undefined> {
    return (yield* this.#pipes[0]!.line(task)) ?? this.#goOn();
  }

  override *some(task: Task): Process<string | undefined> {
    return (yield* this.#pipes[0]!.some(task)) ?? this.#goOn();
  }

  override *rest(task: Task): Process<string> {
    const text = yield* this.#pipes[0]!.rest(task);
    this.#goOn();
    return text;
  }

  #goOn(): undefined {
    if (this.#pipes.length > 1) this.#pipes.shift();
  }
}
