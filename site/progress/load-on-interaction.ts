// Defers loading the scripts for glossary cards and reading progress until the
// first mouse move, key press, touch or scroll. Until then, glossary terms are
// plain links.

import { lastPlace } from '../client/read-lessons.ts';

const SIGNS = ['pointerover', 'pointerdown', 'keydown', 'scroll'];

function load(): void {
  for (const sign of SIGNS) removeEventListener(sign, load);
  void import('../glossary/term-popovers.ts');
  void import('./read-tracking.ts');
}

for (const sign of SIGNS) addEventListener(sign, load);
// For returning readers, immediately show which lessons they have read.
if (lastPlace() !== undefined) void import('./read-tracking.ts');
