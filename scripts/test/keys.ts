// Content keys for expensive checks. A key is a digest of everything that a
// check depends on. It is stored when the check passes, and `npm test` skips
// the check for as long as its inputs still give the same key. The file is
// committed, so that a fresh clone can skip them too.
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

/** A file that cannot be read, as after a merge conflict, has no keys. */
export function readKeys(root = ROOT): Keys {
  try {
    return { ...JSON.parse(readFileSync(join(root, KEYS_FILE), 'utf8')) };
  } catch {
    return {};
  }
}

/** Stores keys, and removes those given as null. */
export function updateKeys(
  changes: Readonly<Record<string, string | null>>, root = ROOT,
): void {
  const entries = Object.entries({ ...readKeys(root), ...changes })
    .filter(([, key]) => key !== null).sort(([a], [b]) => (a < b ? -1 : 1));
  const text = `${JSON.stringify(Object.fromEntries(entries), null, 2)}\n`;
  const path = join(root, KEYS_FILE);
  if (existsSync(path) && readFileSync(path, 'utf8') === text) return;
  // Other jobs read the file while it is updated.
  const draft = `${path}.tmp`;
  writeFileSync(draft, text);
  renameSync(draft, path);
}

/** A check together with the key of its inputs from before it runs. */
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

  /** The key to store after the check has run. A failure earns none, and
   *  neither does a pass during which an input was edited. */
  keyAfter(hasPassed: boolean): string | null {
    return hasPassed && contentKey(this.#inputs, this.#root) === this.key
      ? this.key : null;
  }
}
