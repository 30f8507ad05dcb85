// Writes a file atomically, so that readers never see a partial one.

import { mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

export function writeWhole(folder: string, name: string, text: string): void {
  mkdirSync(folder, { recursive: true });
  const draft = join(folder, `.${name}.new`);
  writeFileSync(draft, text);
  renameSync(draft, join(folder, name));
}
