// Lets `npm test` skip expensive checks whose inputs have not changed. A
// check's key is a hash of everything that the check depends on. The key is
// stored when the check passes, and the check is skipped until the key changes.
// The file of keys is committed, so that a fresh clone can skip the checks too.
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../say.mjs';
import { filesAt } from './files.ts';

export const KEYS_FILE = 'tests/proof-keys.json';
export const UNCHANGED = 'inputs unchanged since they last passed';

export type Keys = Readonly<Record<string, string>>;

export function digestOf(...parts: readonly (string | Buffer)[]): string {
  const hash = createHash('sha256');
  for (const part of parts) hash.update(`${part.length}:`).update(part);
  return hash.digest('hex').slice(0, 32);
}

/** Digest of the names and contents of these files and folders. */
export function contentKey(inputs: readonly string[], root = ROOT): string {
  const files = new Set(inputs.flatMap((input) => filesAt(input, root)));
  return digestOf(...[...files].sort()
    .flatMap((path) => [path, readFileSync(join(root, path))]));
}

/** Reads the stored keys. Returns none if the file cannot be parsed, as after a
 *  merge conflict. */
export function readKeys(root = ROOT): Keys {
  try {
    return { ...JSON.parse(readFileSync(join(root, KEYS_FILE), 'utf8')) };
  } catch {
    return {};
  }
}

/** Stores the given keys. A null value removes that check's key. */
export function updateKeys(
  changes: Readonly<Record<string, string | null>>, root = ROOT,
): void {
  const entries = Object.entries({ ...readKeys(root), ...changes })
    .filter(([, key]) => key !== null).sort(([a], [b]) => (a < b ? -1 : 1));
  const text = `${JSON.stringify(Object.fromEntries(entries), null, 2)}\n`;
  const path = join(root, KEYS_FILE);
  if (existsSync(path) && readFileSync(path, 'utf8') === text) return;
  // Replace the file atomically, because other jobs may be reading it.
  const draft = `${path}.tmp`;
  writeFileSync(draft, text);
  renameSync(draft, path);
}

/** A check and its key (the hash of its inputs), computed before the check
 *  runs. */
export class Keyed {
  readonly name: string;
  readonly key: string;
  readonly #inputs: readonly string[];
  readonly #root: string;

  constructor(name: string, inputs: readonly string[], root = ROOT) {
    this.name = name;
    this.key = contentKey(inputs, root);
    this.#inputs = inputs;
    this.#root = root;
  }

  /** Returns the key to store after the check has run. Returns null if the
   *  check failed, or if an input was edited while it ran. */
  keyAfter(hasPassed: boolean): string | null {
    return hasPassed && contentKey(this.#inputs, this.#root) === this.key
      ? this.key : null;
  }
}
