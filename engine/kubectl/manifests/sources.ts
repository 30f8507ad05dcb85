// Resolves `--filename` to its contents: standard input, files or folders.
// Upstream: cli-runtime/pkg/resource builder.go. The order and messages match
// kubectl's. Unlike upstream, files are passed in with the command, keyed by
// path, and URLs are never fetched.

import { flagOf, isOn } from '../arguments.ts';
import { UsageError } from '../errors.ts';
import type { Invocation } from '../invocation.ts';

export interface Source {
  /** The name used in error messages: 'STDIN' or the file's path. */
  readonly name: string;
  readonly text: string;
}

/** File contents by path. A folder exists only as a prefix of paths. */
export type Files = Readonly<Record<string, string>>;

type Given = Pick<Invocation, 'args' | 'stdin' | 'files'>;

const EXTENSIONS = ['.json', '.yaml', '.yml'];

export function sourcesOf(given: Given): readonly Source[] {
  const { args, stdin } = given;
  const names = (args.flags.get('filename') ?? [])
    .flatMap((value) => value.split(','));
  if (names.filter((name) => name === '-').length > 1) {
    throw new UsageError('standard input cannot be used for multiple '
      + 'arguments');
  }
  const isDeep = isOn(args, 'recursive');
  return names.flatMap((name) => (name === '-'
    ? [{ name: 'STDIN', text: stdin }] : atPath(given, name, isDeep)));
}

/** Returns a file's contents, or undefined if the file is missing. If the
 *  caller passed no files with the command, stdin is used as the file. */
export function fileNamed(
  { stdin, files }: Pick<Invocation, 'stdin' | 'files'>,
  path: string,
): string | undefined {
  const all = Object.entries(files);
  const wanted = plainPath(path);
  const found = all.find(([name]) => plainPath(name) === wanted)?.[1];
  return found ?? (all.length === 0 && stdin !== '' ? stdin : undefined);
}

/** Throws a UsageError unless the command line names a file or a
 *  kustomization. */
export function requireFiles({ args }: Pick<Invocation, 'args'>): void {
  const isNamed = flagOf(args, 'filename') !== undefined;
  const isKustomized = flagOf(args, 'kustomize') !== undefined;
  if (isNamed && isKustomized) {
    throw new UsageError('only one of -f or -k can be specified');
  }
  if (!isNamed && !isKustomized) {
    throw new UsageError('must specify one of -f and -k');
  }
}

function atPath(
  { stdin, files }: Given,
  path: string,
  isDeep: boolean,
): readonly Source[] {
  const wanted = plainPath(path);
  const texts = new Map(Object.entries(files)
    .map(([name, text]) => [plainPath(name), text] as const));
  const text = texts.get(wanted);
  if (text !== undefined) return [{ name: path, text }];
  // If the caller passed no files with the command, use stdin as the named
  // file.
  if (texts.size === 0 && stdin !== '') return [{ name: path, text: stdin }];
  const below = wanted === '.' ? '' : `${wanted}/`;
  const inside = [...texts.keys()].filter((name) => name.startsWith(below));
  if (/^https?:\/\//.test(path)) {
    throw new UsageError('a simulated cluster fetches nothing from the web: '
      + `save ${path} as a file and name that, or hand its text in as input`);
  }
  if (inside.length === 0) {
    throw new UsageError(`the path "${path}" does not exist`);
  }
  const found = inside.sort().filter((name) =>
    EXTENSIONS.some((extension) => name.endsWith(extension))
      && (isDeep || !name.slice(below.length).includes('/')));
  if (found.length > 0) {
    return found.map((name) => ({ name, text: texts.get(name)! }));
  }
  throw new UsageError(`error reading [${path}]: recognized file extensions `
    + `are [${EXTENSIONS.join(' ')}]`);
}

/** Shortens a path: './web/' becomes 'web', 'a/../b' becomes 'b'. */
export function plainPath(path: string): string {
  const parts: string[] = [];
  for (const part of path.replaceAll('\\', '/').split('/')) {
    if (part === '.' || (part === '' && parts.length > 0)) continue;
    const last = parts.at(-1);
    if (part === '..' && last !== undefined && last !== '..') parts.pop();
    else parts.push(part);
  }
  return parts.join('/') || '.';
}
