// Reads a certificate, key or token that is either inline in the kubeconfig or
// in a separate file that another program may rotate.

import { readFileSync } from 'node:fs';
import { unicodeText } from '../../progress/text-encoding.ts';
import { Unable } from '../unable.ts';
import { pathFrom, textIn } from './kubeconfig-entries.ts';
import type { Entry } from './kubeconfig-entries.ts';

export interface SecretSource {
  read(): string;
  /** Drops the cached value, so that the next `read` rereads the file. */
  forget(): void;
}

/** Loads the base64 in `<field>-data`, or else the file whose path is in
 *  `<field>`. Throws `Unable` if the file cannot be read. */
export function materialIn(
  entry: Entry, field: string,
): SecretSource | undefined {
  const data = textIn(entry, `${field}-data`);
  if (data !== undefined) {
    const text = Buffer.from(data, 'base64').toString('utf8');
    return { read: () => text, forget: () => {} };
  }
  return fileIn(entry, field);
}

export function fileIn(entry: Entry, field: string): SecretSource | undefined {
  const path = textIn(entry, field);
  if (path === undefined) return undefined;
  return new MaterialFile(pathFrom(entry, path), field);
}

/** How long a file is cached: one minute minus a 10 s margin, as in
 *  client-go. */
const FRESH_MS = 50_000;

class MaterialFile implements SecretSource {
  readonly #path: string;
  #text: string;
  #readAt: number;

  constructor(path: string, field: string) {
    this.#path = path;
    this.#readAt = Date.now();
    try {
      this.#text = textAt(path);
    } catch (error) {
      const [why] = (error as Error).message.split(',');
      throw new Unable(`the kubeconfig's ${field} cannot be read: ${why}`);
    }
    if (this.#text !== '') return;
    throw new Unable(`the kubeconfig's ${field} is empty: ${path}`);
  }

  /** Returns the file's contents. A file may be missing or empty while it is
   *  being replaced, so the last value is kept until a read succeeds. */
  read(): string {
    const age = Date.now() - this.#readAt;
    if (age >= 0 && age < FRESH_MS) return this.#text;
    try {
      this.#text = textAt(this.#path) || this.#text;
      this.#readAt = Date.now();
    } catch { /* Keep the last value. */ }
    return this.#text;
  }

  forget(): void {
    this.#readAt = -Infinity;
  }
}

function textAt(path: string): string {
  return unicodeText(readFileSync(path))?.trim() ?? '';
}
