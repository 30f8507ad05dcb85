// The action menu for an object in the cluster diagram. The menu opens below
// the diagram, so that the diagram stays visible. Each choice runs a command
// that the user could also type.
import { part } from './keyed-list.ts';
import type { Choice } from './fault-menu.ts';

export class Menu {
  readonly #strip: HTMLElement;
  readonly #closed: () => void;
  /** The page's scroll position before and after the action menu was scrolled
   *  into view. */
  #moved: readonly [from: number, to: number] = [0, 0];

  /** `closed` is called when the menu closes, after a choice or on Escape. */
  constructor(
    strip: HTMLElement, run: (line: string) => void, closed: () => void,
  ) {
    this.#strip = strip;
    this.#closed = closed;
    strip.addEventListener('click', ({ target }) => {
      const button = (target as HTMLElement).closest<HTMLElement>('button');
      if (button === null) return;
      this.close();
      const { line } = button.dataset;
      if (line !== undefined) run(line);
    });
    strip.addEventListener('keydown', (event) => {
      if (event.key === 'Escape') this.close();
    });
  }

  close(): void {
    if (this.#strip.hidden) return;
    this.#strip.hidden = true;
    // Undo the scrolling that revealed the menu, so that the user sees the
    // effect of their choice in the cluster diagram.
    const [from, to] = this.#moved;
    if (scrollY === to) scrollTo({ top: from, behavior: 'instant' });
    this.#closed();
  }

  open(title: string, about: string, choices: readonly Choice[]): void {
    const strip = this.#strip;
    strip.querySelector('h2')!.textContent = title;
    strip.querySelector('.what-about')!.textContent = about;
    const list = strip.querySelector('ul')!;
    list.replaceChildren(...choices.map((choice) => {
      const item = part('li');
      const button = part('button', 'press-button', choice.words);
      (button as HTMLButtonElement).type = 'button';
      button.dataset['line'] = choice.line;
      button.title = choice.line;
      item.append(button);
      return item;
    }));
    strip.hidden = false;
    list.querySelector('button')?.focus({ preventScroll: true });
    const from = scrollY;
    strip.scrollIntoView({ block: 'nearest', behavior: 'instant' });
    this.#moved = [from, scrollY];
  }
}
