// Reads a command's input line by line, either from files or as it arrives on
// stdin.

import type { Process } from '../../../kernel/process.ts';
import { FileProblem } from '../files.ts';
import type { Streams } from '../program.ts';
import type { Shell } from '../shell/shell.ts';

/** Called with a line, its newline, and the file's name. Returning false stops
 *  the reading. */
export type LineReader = (
  line: string,
  end: string,
  file: string,
) => boolean | void;

/** Calls `read` for each line of the files, or of stdin if there are none.
 *  Returns 1, after printing busybox's error message, if a file cannot be
 *  read. */
export function* eachLine(
  shell: Shell,
  streams: Streams,
  name: string,
  paths: readonly string[],
  read: LineReader,
): Process<number> {
  let status = 0;
  for (const path of paths.length > 0 ? paths : ['-']) {
    if (path === '-') {
      for (;;) {
        const line = yield* streams.stdin.line(shell.task);
        if (line === undefined) break;
        const end = line.endsWith('\n') ? '\n' : '';
        const text = end === '' ? line : line.slice(0, -1);
        if (read(text, end, '(standard input)') === false) return status;
      }
      continue;
    }
    yield* shell.container.mounted();
    const text = textOf(shell, streams, name, path);
    if (text === undefined) status = 1;
    else if (!readAll(text, path, read)) return status;
  }
  return status;
}

function readAll(text: string, path: string, read: LineReader): boolean {
  const lines = text.split('\n');
  const last = lines.pop()!;
  for (const line of lines) {
    if (read(line, '\n', path) === false) return false;
  }
  return last === '' || read(last, '', path) !== false;
}

/** Returns a file's contents. Prints an error and returns undefined if it
 *  cannot be read. */
export function textOf(
  shell: Shell,
  streams: Streams,
  name: string,
  path: string,
): string | undefined {
  try {
    return shell.container.files.read(shell.path(path));
  } catch (error) {
    if (!(error instanceof FileProblem)) throw error;
    const { message } = error;
    streams.error(message === 'Is a directory'
      ? `${name}: read error: ${message}\n`
      : ['grep', 'sed'].includes(name) ? `${name}: ${path}: ${message}\n`
        : `${name}: can't open '${path}': ${message}\n`);
    return undefined;
  }
}

/** Reads all of a command's input into one string. */
export function* wholeText(
  shell: Shell,
  streams: Streams,
  name: string,
  paths: readonly string[],
): Process<{ readonly text: string; readonly status: number }> {
  let text = '';
  const status = yield* eachLine(shell, streams, name, paths, (line, end) => {
    text += line + end;
  });
  return { text, status };
}
