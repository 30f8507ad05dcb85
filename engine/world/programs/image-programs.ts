// Runs image-specific programs: the image's server, and commands such as
// `/app/bin/health` that the simulator has no description of.
// Upstream: the images' files. For an image that the simulator does not know,
// any program that a manifest names is assumed to exist. Used as the
// container's command, such a program runs a server. As a probe, it passes
// while the container is listening. As a lifecycle hook, it always succeeds.

import type { Process } from '../../kernel/process.ts';
import type { Container } from './container.ts';
import { nameOf } from './disk/paths.ts';
import { contentOf } from './images.ts';
import { runService } from './server-process.ts';
import type { Task } from './task.ts';

/** Runs a program that is neither a shell builtin nor a BusyBox applet. Returns
 *  undefined unless the image is known or assumed to contain the program. */
export function runOwnProgram(
  container: Container,
  task: Task,
  name: string,
): number | Process<number> | undefined {
  const { command, service, isUnknown } = contentOf(container.spec);
  const bare = nameOf(name);
  const isServer = service !== undefined
    && (bare === command[0] || bare === 'docker-entrypoint.sh');
  if (isServer) return runOwnServer(container, task);
  if (isUnknown !== true) return undefined;
  switch (task.askedBy) {
    case 'container': return runOwnServer(container, task);
    case 'probe': return container.isListening ? 0 : 1;
    case 'hook': return 0;
    default: return undefined;
  }
}

export function runOwnServer(
  container: Container,
  task: Task,
): Process<number> {
  return runService(container, task, contentOf(container.spec));
}
