// Which program a container runs: a command that the shell knows, or a
// service that runs until it is told to stop.
// Upstream: runc (libcontainer's init), the images' entrypoints.

import type { Process } from '../../kernel/process.ts';
import type { TaskSpec } from '../../node/container-runtime/shim.ts';
import type { Container } from './container.ts';
import { contentOf } from './images.ts';
import type { ImageContent } from './images.ts';
import { runOwnProgram } from './image-programs.ts';
import { Pipe } from './pipe.ts';
import { mayBeScript } from './mounted-scripts.ts';
import { runService } from './server-process.ts';
import type { Task } from './task.ts';

/** Where a command reads from and writes to. */
export interface Streams {
  readonly stdin: Pipe;
  readonly out: (text: string) => void;
  readonly error: (text: string) => void;
}

/** Where a command runs. The variables become its own. */
export interface Place {
  readonly task: Task;
  readonly container: Container;
  readonly variables: Map<string, string>;
  readonly directory: string;
}

/** `line[0]` is the name that it was called by. The result is the exit
 *  status; a process if it takes time. */
export type Command = (
  place: Place,
  line: readonly string[],
  streams: Streams,
) => number | Process<number>;

/** The commands that an image holds, by name or path. `own` are those that only
 *  some images have, and this one does. */
export type Commands = (
  name: string,
  own?: readonly string[],
) => Command | undefined;

export type Program = (container: Container, task: Task) => Process<number>;

const PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

/** The program, or the command that the image does not have. */
export function programOf(
  spec: TaskSpec,
  commands: Commands,
): { readonly run: Program } | { readonly missing: string } {
  const image = contentOf(spec);
  const line = commandLine(spec, image, commands);
  const [name = ''] = line;
  // `nginx` is also a command, with which a hook ends the server.
  const isServer = image.service !== undefined && name === image.command[0];
  const command = isServer ? undefined : commands(name, image.own)
    ?? scriptAt(spec, name, commands);
  if (command === undefined && image.isSmall) return { missing: name };
  // A shell that somebody may type into waits for it.
  const isWaiting = command !== undefined && spec.stdin === true
    && line.length === 1 && /^(.*\/)?(ba|a)?sh$/.test(name);
  return {
    run: (container, task) => {
      task.title = line.join(' ');
      if (isWaiting) return waitForInput(container, task);
      return command === undefined ? runService(container, task, image)
        : runCommand(container, task, command, line);
    },
  };
}

/** Whoever types runs commands beside it, and hangs up in the end. Then the
 *  shell ends as the last of them did. */
function* waitForInput(container: Container, task: Task): Process<number> {
  let isOver = false;
  task.catches.set('SIGHUP', () => {
    isOver = true;
    task.wake();
  });
  while (!isOver) yield task.pause();
  return container.typedStatus;
}

/** Finds a shell for the script of that path, if a volume may have one. */
function scriptAt(
  spec: TaskSpec,
  path: string,
  commands: Commands,
): Command | undefined {
  const shell = mayBeScript(spec, path) ? commands('sh') : undefined;
  return shell && ((place, line, streams) =>
    shell(place, ['sh', ...line], streams));
}

function commandLine(
  { command, args }: TaskSpec,
  image: ImageContent,
  commands: Commands,
): readonly string[] {
  if (command.length > 0) return [...command, ...args];
  // Arguments replace a shell or perl. Entrypoints of known images run what
  // they are given if it is a command, and else hand it to their server.
  const [first = ''] = args;
  const isReplaced = ['bash', 'perl', 'sh'].includes(image.command[0]!)
    || first === image.command[0]
    || (image.isUnknown !== true && commands(first, image.own) !== undefined);
  const own = isReplaced && args.length > 0 ? [] : image.command;
  return [...own, ...args];
}

function runCommand(
  container: Container,
  task: Task,
  command: Command,
  line: readonly string[],
): Process<number> {
  const out = (text: string): void => container.print(text);
  const error = (text: string): void => container.print(text, 'stderr');
  const streams = { stdin: new Pipe(''), out, error };
  return runHere(container, task, command, line, streams);
}

function* runHere(
  container: Container,
  task: Task,
  command: Command,
  line: readonly string[],
  streams: Streams,
): Process<number> {
  const result = command(placeIn(container, task), line, streams);
  return typeof result === 'number' ? result : yield* result;
}

function whyMissing(name: string): string {
  return name.includes('/') ? `stat ${name}: no such file or directory`
    : 'executable file not found in $PATH';
}

/** A command beside a container's own program. `missing` is told its name if
 *  the image does not have it. */
export function* execute(
  container: Container,
  task: Task,
  commands: Commands,
  line: readonly string[],
  streams: Streams,
  missing?: (name: string) => void,
): Process<number> {
  const [name = ''] = line;
  const command = commands(name, contentOf(container.spec).own)
    ?? scriptAt(container.spec, name, commands);
  task.title = line.join(' ');
  if (command !== undefined) {
    return yield* runHere(container, task, command, line, streams);
  }
  const own = runOwnProgram(container, task, name);
  if (own !== undefined) return typeof own === 'number' ? own : yield* own;
  missing?.(name);
  streams.error('OCI runtime exec failed: exec failed: unable to start '
    + `container process: exec: "${name}": ${whyMissing(name)}: unknown\n`);
  return 127;
}

function placeIn(container: Container, task: Task): Place {
  const { env, workingDir: directory = '/' } = container.spec;
  const variables = new Map<string, string>();
  variables.set('PATH', PATH).set('HOME', '/root');
  for (const name in env) variables.set(name, env[name]!);
  return { task, container, variables, directory };
}
