// Finds a command's executable as Go's exec.LookPath does. kubectl uses the
// same lookup for login plugins, and compares the path with its allowlist.
// Upstream: Go's os/exec, lp_unix.go and lp_windows.go.

import { accessSync, constants, statSync } from 'node:fs';
import { posix, win32 } from 'node:path';

/** The facts about the operating system that the lookup depends on. */
export interface Platform {
  readonly isWindows: boolean;
  readonly env: NodeJS.ProcessEnv;
  /** Whether an executable file exists at the path. */
  readonly isProgram: (path: string) => boolean;
}

export function thisMachine(env: NodeJS.ProcessEnv): Platform {
  const isWindows = process.platform === 'win32';
  return { isWindows, env, isProgram: isProgramHere };
}

function isProgramHere(path: string): boolean {
  try {
    // Windows has no execute permission bit, so any file passes there.
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}

/** Returns the path of a command's executable. Returns undefined if there is
 *  none, or if it was found through a relative PATH entry, which is unsafe. */
export function programAt(
  command: string,
  machine: Platform,
): string | undefined {
  const { isWindows } = machine;
  const path = isWindows ? win32 : posix;
  if ((isWindows ? /[:\\/]/ : /\//).test(command)) {
    return withEnding(command, machine);
  }
  // An empty PATH entry means the current directory, except on Windows.
  const folders = (variable('PATH', machine) ?? '').split(path.delimiter)
    .filter((folder) => !isWindows || folder !== '');
  for (const folder of folders) {
    const found = withEnding(path.join(folder, command), machine);
    if (found !== undefined) return path.isAbsolute(found) ? found : undefined;
  }
  return undefined;
}

/** Returns the executable at `file`, trying PATHEXT extensions on Windows. */
function withEnding(
  file: string,
  machine: Platform,
): string | undefined {
  const { isWindows, isProgram } = machine;
  if (!isWindows) return isProgram(file) ? file : undefined;
  const asWritten = win32.extname(file) === '' ? [] : [file];
  return [...asWritten, ...endings(machine).map((ending) => file + ending)]
    .find(isProgram);
}

function endings(machine: Platform): readonly string[] {
  const listed = variable('PATHEXT', machine) || '.com;.exe;.bat;.cmd';
  return listed.toLowerCase().split(';').filter((ending) => ending !== '')
    .map((ending) => (ending.startsWith('.') ? ending : `.${ending}`));
}

/** Reads an environment variable, ignoring the case of its name on Windows.
 *  process.env does that by itself, but a copy of process.env does not. */
export function variable(
  name: string,
  { isWindows, env }: Pick<Platform, 'isWindows' | 'env'>,
): string | undefined {
  if (!isWindows) return env[name];
  const own = Object.keys(env).find((each) => each.toUpperCase() === name);
  return own === undefined ? undefined : env[own];
}
