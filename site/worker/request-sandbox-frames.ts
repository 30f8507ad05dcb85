// Lets a web worker request sandbox iframes, which only its page can create.
import type { Frame } from './frame-sandbox.ts';

type Asks =
  | { readonly kind: 'open-frame'; readonly id: number }
  | { readonly kind: 'close-frame'; readonly id: number };

export class FrameRequester {
  readonly #say: (asks: Asks) => void;
  readonly #awaited = new Map<number, (port: MessagePort) => void>();
  #asked = 0;

  constructor(say: (asks: Asks) => void) {
    this.#say = say;
  }

  readonly open = (): Frame => {
    const id = this.#asked += 1;
    const port = new Promise<MessagePort>((resolve) => {
      this.#awaited.set(id, resolve);
    });
    this.#say({ kind: 'open-frame', id });
    return { port, close: () => this.#say({ kind: 'close-frame', id }) };
  };

  /** Resolves a pending request once the page has created the iframe. `port` is
   *  the message port to that iframe. */
  came(id: number, port: MessagePort): void {
    this.#awaited.get(id)?.(port);
    this.#awaited.delete(id);
  }
}
