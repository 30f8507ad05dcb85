// Installs the package and runs commands in folders outside the checkout, as a
// user would.

import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const ROOT = fileURLToPath(new URL('../../', import.meta.url));

export interface Ended {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** Creates a temporary folder. Its name has spaces and non-ASCII letters, as
 *  users' folders often do. */
export function scratchFolder(): string {
  return mkdtempSync(join(tmpdir(), 'clusterwright für José '));
}

/** Runs a command to completion and returns its exit code and output, even if
 *  it fails. */
export function run(
  folder: string, command: string, ...args: string[]
): Promise<Ended> {
  mkdirSync(folder, { recursive: true });
  const options = { cwd: folder, env: plainEnvironment(), maxBuffer: 1e8 };
  return new Promise((done, fail) => {
    execFile(command, args, options, (error, stdout, stderr) => {
      const { code = 0 } = error ?? {};
      if (typeof code === 'number') done({ code, stdout, stderr });
      else fail(error ?? new Error(`${command}: ${code}`));
    });
  });
}

/** Runs a command and returns its stdout. Throws with all output if the exit
 *  code is not 0. */
export async function output(
  folder: string, command: string, ...args: string[]
): Promise<string> {
  const { code, stdout, stderr } = await run(folder, command, ...args);
  if (code === 0) return stdout;
  throw new Error(`${command} ${args.join(' ')} ended with ${code}:\n${
    stdout}${stderr}`);
}

/** Returns the environment without the variables and PATH entries that npm and
 *  the test runner add, so that commands use the system's Node. */
function plainEnvironment(): NodeJS.ProcessEnv {
  const kept = Object.entries(process.env).filter(([name]) =>
    !/^(npm_(?!config_(cache|registry))|NODE_(?!EXTRA)|INIT_CWD)/i.test(name));
  const folders = (process.env['PATH'] ?? '').split(delimiter)
    .filter((folder) => !folder.includes('node_modules'));
  return { ...Object.fromEntries(kept), PATH: folders.join(delimiter) };
}

/** Runs `npm install` in a folder, preferring npm's cache. */
export function install(folder: string, ...what: string[]): Promise<string> {
  return output(folder, 'npm', 'install', '--prefer-offline', '--no-audit',
    '--no-fund', '--loglevel=error', ...what);
}

/** Extracts the example files from a docs page into `folder`, and returns their
 *  names. An example file is a code block whose first line is a comment with a
 *  file name. */
export function writeExamples(page: string, folder: string): string[] {
  const text = readFileSync(join(ROOT, page), 'utf8');
  const named = /^```\w+\n((?:\/\/|#) (\S+\.\w+)\n[^]*?)^```$/gm;
  return [...text.matchAll(named)].map(([, example = '', name = '']) => {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), example);
    return name;
  });
}
