// Runs a command that is neither a shell function nor a builtin: a script given
// by path, or a program specific to the image.
// Upstream: busybox, shell/ash.c (shellexec).

import type { Process } from '../../../kernel/process.ts';
import { runOwnProgram } from '../image-programs.ts';
import type { Streams } from '../program.ts';
import { mayBeScript } from '../mounted-scripts.ts';
import { runShell } from './run-shell.ts';
import type { Shell } from './shell.ts';

const MAY_NOT_RUN = 126;
const NOT_FOUND = 127;

export function* runOther(
  shell: Shell,
  args: readonly string[],
  streams: Streams,
): Process<number> {
  const { container, task } = shell;
  const [name = ''] = args;
  const given = container.host.commandFor?.(name);
  if (given !== undefined) {
    const result = given(shell, args, streams);
    return typeof result === 'number' ? result : yield* result;
  }
  const path = shell.path(name);
  const isMounted = mayBeScript(container.spec, path);
  if (name.includes('/') && (isMounted || container.hasFiles)) {
    yield* container.mounted();
    const { files } = container;
    if (files.isFile(path)) {
      if (isMounted || (files.status(path).mode & 0o111) > 0) {
        return yield* runShell(shell, ['sh', ...args], streams);
      }
      streams.error(`sh: ${name}: Permission denied\n`);
      return MAY_NOT_RUN;
    }
  }
  const own = runOwnProgram(container, task, name);
  if (own !== undefined) return typeof own === 'number' ? own : yield* own;
  streams.error(`sh: ${name}: not found\n`);
  return NOT_FOUND;
}
