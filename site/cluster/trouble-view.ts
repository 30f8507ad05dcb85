// Renders the list of active faults, each with a button that fixes it.
import { fill, part } from './keyed.ts';
import type { Kind } from './keyed.ts';
import type { Deed } from './story.ts';
import { troublesIn } from './troubles.ts';
import type { Trouble } from './troubles.ts';

const TROUBLE: Kind<Trouble> = {
  key: ({ words, mend }) => `${words} ${mend}`,
  make: ({ words, mend }) => {
    const item = part('li', '', `${words} `);
    const button = part('button', 'button', 'Mend it');
    (button as HTMLButtonElement).type = 'button';
    button.dataset['line'] = mend;
    button.setAttribute('aria-label', `Mend it: ${words}`);
    item.append(button);
    return item;
  },
  update() {
    // Nothing to update, because a different fault has a different key.
  },
};

export function showTroubles(
  section: HTMLElement, done: readonly Deed[],
  isGone: (machine: string) => boolean,
): void {
  const troubles = troublesIn(done.map(({ text }) => text), isGone);
  section.hidden = troubles.length === 0;
  fill(section.querySelector('ul')!, troubles, TROUBLE);
}
