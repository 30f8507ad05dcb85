// The in-memory file system (memfs) behind each node's disk. The website
// replaces this file with site/browser-memfs/lazy-load.ts, which loads memfs on
// first use.

import { Volume } from 'memfs';
import type { Step } from '../../../kernel/sequence.ts';

/** The subset of the Node.js fs API that a disk uses. */
export interface Memory {
  readFileSync(path: string, encoding: 'utf8'): unknown;
  writeFileSync(path: string, text: string): void;
  appendFileSync(path: string, text: string): void;
  mkdirSync(path: string, options: { readonly recursive: boolean }): unknown;
  readdirSync(path: string): unknown;
  lstatSync(path: string): Entry;
  existsSync(path: string): boolean;
  rmSync(path: string, options: { readonly recursive: boolean }): void;
  unlinkSync(path: string): void;
  renameSync(from: string, to: string): void;
  linkSync(from: string, to: string): void;
  symlinkSync(target: string, path: string): void;
  readlinkSync(path: string): unknown;
}

export interface Entry {
  readonly ino: number | bigint;
  readonly size: number | bigint;
  isDirectory(): boolean;
  isSymbolicLink(): boolean;
}

/** Called to wait until memfs has loaded. This file imports memfs statically,
 *  so there is nothing to wait for. */
export function memoryArrives(): Step {}

export function newMemory(): Memory {
  return new Volume() as unknown as Memory;
}
