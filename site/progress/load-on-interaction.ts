// Defers loading the glossary cards and read tracking until the first mouse
// move, key press, touch or scroll. Until they load, terms are plain links.

import { lastPlace } from '../client/read-lessons.ts';

const SIGNS = ['pointerover', 'pointerdown', 'keydown', 'scroll'];

function load(): void {
  for (const sign of SIGNS) removeEventListener(sign, load);
  void import('../glossary/term-popovers.ts');
  void import('./read-tracking.ts');
}

for (const sign of SIGNS) addEventListener(sign, load);
// For returning readers, show the read marks immediately.
if (lastPlace() !== undefined) void import('./read-tracking.ts');
