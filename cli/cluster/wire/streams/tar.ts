// The tar command inside containers, which `kubectl cp` uses in both
// directions.
// Upstream: busybox, archival/tar.c. This version only supports c, t and x with
// -C, -f, -v and -z, and preserves neither owners nor times.

import { posix } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { FileProblem, normal }
  from '../../../../engine/entry/wire-protocols.ts';
import type {
  FileTree, Place, Process, Streams,
} from '../../../../engine/entry/wire-protocols.ts';
import { bytesOf, textOf } from './byte-text.ts';
import {
  BLOCK, padded, readExtension, readHeader, TYPES, writeEntry,
} from './tar-format.ts';
import type { Header } from './tar-format.ts';

const UNPACKED_BYTES_MAX = 256 * 1024 * 1024;
const LETTERS = 'cCfmoptvxz';
const WITHOUT_EFFECT = ['--no-same-owner', '--no-same-permissions'];

class TarProblem extends Error {}

interface Job {
  readonly letters: string;
  /** The archive's path, or undefined for stdin or stdout. */
  readonly archive: string | undefined;
  readonly folder: string;
  readonly names: readonly string[];
}

export function* tar(
  place: Place,
  line: readonly string[],
  streams: Streams,
): Process<number> {
  yield* place.container.mounted();
  const { files } = place.container;
  try {
    const job = jobOf(line.slice(1), place.directory);
    if (!files.isDirectory(job.folder)) {
      throw new TarProblem(`can't change directory to '${job.folder}': No `
        + 'such file or directory');
    }
    return job.letters.includes('c') ? pack(files, job, streams)
      : yield* unpack(place, job, streams);
  } catch (error) {
    if (!(error instanceof TarProblem || error instanceof FileProblem)) {
      throw error;
    }
    streams.error(`tar: ${error.message}\n`);
    return 1;
  }
}

function jobOf(args: readonly string[], directory: string): Job {
  const rest = args.filter((word) => !WITHOUT_EFFECT.includes(word));
  const values = new Map<string, string>();
  const names: string[] = [];
  let letters = '';
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    if (letters !== '' && !/^-./.test(word)) {
      names.push(word);
      continue;
    }
    for (const letter of word.replace(/^-/, '')) {
      if (!LETTERS.includes(letter)) {
        throw new TarProblem(`unrecognized option: ${word}`);
      }
      if ('Cf'.includes(letter)) values.set(letter, rest.shift() ?? '');
      letters += letter;
    }
  }
  if (letters.replace(/[^ctx]/g, '').length !== 1) {
    throw new TarProblem('exactly one of c, t and x is needed');
  }
  const file = values.get('f') ?? '-';
  return {
    letters, names, folder: posix.resolve(directory, values.get('C') ?? '.'),
    archive: file === '-' ? undefined : posix.resolve(directory, file),
  };
}

function pack(files: FileTree, job: Job, streams: Streams): number {
  const { letters, archive, folder, names } = job;
  if (names.length === 0) throw new TarProblem('empty archive');
  const entries: Buffer[] = [];
  let status = 0;
  const add = (path: string, name: string): void => {
    const { kind, mode, at } = files.status(path, false);
    const isFolder = kind === 'directory';
    entries.push(writeEntry({
      name: isFolder ? `${name}/` : name, type: TYPES[kind], mode,
      time: Math.floor(Date.parse(at) / 1_000),
      target: kind === 'link' ? files.targetOf(path) : '',
    }, bytesOf(kind === 'file' ? files.read(path) : '')));
    if (letters.includes('v')) streams.error(`${name}\n`);
    for (const inner of isFolder ? files.list(path) : []) {
      add(posix.join(path, inner), `${name}/${inner}`);
    }
  };
  if (names.some((name) => name.startsWith('/'))) {
    streams.error("tar: removing leading '/' from member names\n");
  }
  for (const name of names) {
    try {
      add(posix.resolve(folder, name), name.replace(/^\/+|\/+$/g, '') || '.');
    } catch (error) {
      if (!(error instanceof FileProblem)) throw error;
      streams.error(`tar: ${name}: ${error.message}\n`);
      status = 1;
    }
  }
  const bytes = Buffer.concat([...entries, Buffer.alloc(2 * BLOCK)]);
  const text = textOf(letters.includes('z') ? gzipSync(bytes) : bytes);
  if (archive === undefined) streams.out(text);
  else files.write(archive, text);
  return status;
}

/** Lists or extracts an archive. Stops at the end-of-archive block, because
 *  clients of the v4 exec protocol cannot close stdin. */
function* unpack(place: Place, job: Job, streams: Streams): Process<number> {
  const take = yield* readerOf(place, job, streams);
  let extension: Partial<Header> = {};
  for (;;) {
    const block = yield* take(BLOCK);
    if (block.every((byte) => byte === 0)) return 0;
    const read = readHeader(block);
    if (read === undefined) throw new TarProblem('invalid tar header checksum');
    const content = (yield* take(padded(read.size))).subarray(0, read.size);
    const more = readExtension(read, content);
    const header = { ...read, ...extension };
    extension = more === undefined ? {} : { ...extension, ...more };
    const isAsked = job.names.length === 0 || job.names.some((name) =>
      `${normal(`/${header.name}`)}/`.startsWith(`${normal(`/${name}`)}/`));
    if (more !== undefined || !isAsked) continue;
    if (/[tv]/.test(job.letters)) streams.out(`${header.name}\n`);
    if (!job.letters.includes('x')) continue;
    try {
      extract(place.container.files, job.folder, header, content);
    } catch (error) {
      if (!(error instanceof FileProblem)) throw error;
      throw new TarProblem(`can't open '${header.name}': ${error.message}`);
    }
  }
}

/** Returns a function that reads the archive's next bytes, waiting if
 *  needed. */
function* readerOf(
  { container, task }: Place,
  { archive, letters }: Job,
  { stdin }: Streams,
): Process<(length: number) => Process<Buffer>> {
  const isZipped = letters.includes('z');
  let bytes = bytesOf(archive !== undefined ? container.files.read(archive)
    : isZipped ? yield* stdin.rest(task) : '');
  try {
    if (isZipped) {
      bytes = gunzipSync(bytes, { maxOutputLength: UNPACKED_BYTES_MAX });
    }
  } catch {
    throw new TarProblem('invalid magic');
  }
  return function* (length) {
    const pieces = [bytes];
    for (let size = bytes.length; size < length;) {
      const text = archive === undefined ? yield* stdin.some(task) : undefined;
      if (text === undefined) throw new TarProblem('short read');
      pieces.push(bytesOf(text));
      size += pieces.at(-1)!.length;
    }
    const all = pieces.length > 1 ? Buffer.concat(pieces) : bytes;
    bytes = all.subarray(length);
    return all.subarray(0, length);
  };
}

function extract(
  files: FileTree,
  folder: string,
  { name, type, mode, target }: Header,
  content: Buffer,
): void {
  // Confine names to the target folder, even if they start with / or `..`.
  const within = (own: string): string => normal(folder + normal(`/${own}`));
  const path = within(name);
  const parent = type === TYPES.directory ? path : posix.dirname(path);
  if (!files.isDirectory(parent)) files.makeDirectory(parent, true);
  if (type === TYPES.file) {
    files.write(path, textOf(content));
    files.setMode(path, mode & 0o7777);
  } else if (type === TYPES.link || type === TYPES.hardLink) {
    const isSymbolic = type === TYPES.link;
    if (files.has(path)) files.remove(path);
    files.link(isSymbolic ? target : within(target), path, isSymbolic);
  }
}
