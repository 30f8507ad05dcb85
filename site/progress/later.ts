// A lesson or an exercise loads its cards and its read marks with the first
// sign of a reader: a mouse that moves, a key, a touch or a scroll. Until
// then, and if they do not load, a term is a link.

import { lastPlace } from '../client/read-lessons.ts';

const SIGNS = ['pointerover', 'pointerdown', 'keydown', 'scroll'];

function load(): void {
  for (const sign of SIGNS) removeEventListener(sign, load);
  void import('../glossary/cards.ts');
  void import('./step-page.ts');
}

for (const sign of SIGNS) addEventListener(sign, load);
// A reader who comes back sees at once what is read.
if (lastPlace() !== undefined) void import('./step-page.ts');
