// Runs a command in a container, connected to a client's streams.
//
// The engine's exec is a single request and reply, with no streaming. So the
// request carries a token that identifies a session, as with a container
// runtime's streaming server upstream. Output goes straight to the session.
// Each input needs another exec request, because a program can only be woken
// while the simulation is running its node.

import { randomUUID } from 'node:crypto';
import { busybox, execute, InteractiveShell }
  from '../../../../engine/entry/wire-protocols.ts';
import type {
  Command, Commands, Place, Process, Streams,
} from '../../../../engine/entry/wire-protocols.ts';
import { ClientInput } from './client-input.ts';
import { tar } from './tar.ts';

/** Client input: text, end-of-file, Ctrl-C, or a disconnect. */
export type Input = { readonly text: string } | 'end' | 'interrupt' | 'hangUp';

/** The steps of a `kubectl exec` or `attach` session, each sent to the
 *  simulated kubelet as a separate exec request. `look` exits with 0 if there
 *  is something to run. `run` runs the program and returns its exit code.
 *  `feed` delivers pending input. */
export type Step = 'look' | 'run' | 'feed';

export interface SessionOptions extends Pick<Streams, 'out' | 'error'> {
  /** The program and its arguments, or undefined to attach to the main
   *  process. */
  readonly command: readonly string[] | undefined;
  readonly hasTerminal: boolean;
}

/** The name of the internal program that runs session steps. The NUL character
 *  keeps it from clashing with a file name. */
const STEPPER = '\0session';
const SHELL = /^(\/(usr\/)?bin\/)?(a|ba)?sh( -[il]+| --login)*$/;
const NOT_FOUND = 127;

const sessions = new Map<string, Session>();

export class Session {
  /** Client input that has not been delivered to the program yet. */
  readonly inputs: Input[] = [];
  /** True if the image has no such program, so that nothing has run. */
  isMissing = false;
  readonly #token = randomUUID();
  readonly #options: SessionOptions;
  readonly #stdin: ClientInput;
  #place: Place | undefined;
  #shell: InteractiveShell | undefined;

  constructor(options: SessionOptions) {
    this.#options = options;
    this.#stdin = new ClientInput(options.hasTerminal);
    sessions.set(this.#token, this);
  }

  /** Returns the command line of the internal exec request that performs one
   *  step of this session, such as delivering input. */
  commandFor(step: Step): readonly string[] {
    return [STEPPER, step, this.#token];
  }

  close(): void {
    sessions.delete(this.#token);
  }

  take(step: string, place: Place): number | Process<number> {
    if (step === 'run') return this.#run(place);
    if (step === 'look') return this.#look(place);
    // This `feed` step only delivers the client's input. End its process first,
    // so that it is not listed if the client typed `ps`.
    place.task.end(0);
    if (place.container === this.#place?.container) this.#feed();
    return 0;
  }

  #look({ container: { spec, first } }: Place): number {
    const { command } = this.#options;
    const isThere = command !== undefined
      || (spec.stdin === true && SHELL.test(first.title));
    return isThere ? 0 : NOT_FOUND;
  }

  *#run(place: Place): Process<number> {
    const { container, task } = place;
    const { command, hasTerminal, out, error } = this.#options;
    const line = command ?? [container.first.title];
    // Without a command, the client is attached to the container's main shell,
    // whose output also goes to the container log.
    const isLogged = command === undefined;
    const streams: Streams = {
      stdin: this.#stdin,
      out: (text) => {
        if (isLogged) container.print(text);
        out(text);
      },
      error: (text) => {
        if (isLogged) container.print(text, hasTerminal ? 'stdout' : 'stderr');
        if (!this.isMissing) error(text);
      },
    };
    task.title = line.join(' ');
    this.#place = place;
    if (!SHELL.test(task.title) || line[0]!.includes(' ')) {
      return yield* execute(container, task, COMMANDS, line, streams,
        () => { this.isMissing = true; });
    }
    this.#shell = new InteractiveShell(place, line[0]!, streams, hasTerminal);
    const status = yield* this.#shell.run();
    if (command === undefined) container.first.end(status);
    return status;
  }

  #feed(): void {
    const { task } = this.#place!;
    for (const input of this.inputs.splice(0)) {
      if (!task.isAlive) return;
      if (typeof input === 'object') this.#stdin.write(input.text);
      else if (input === 'end') this.#stdin.close();
      else if (input === 'interrupt') {
        if (this.#shell === undefined) task.signal('SIGINT');
        else this.#shell.interrupt();
      } else {
        task.signal('SIGHUP');
        this.#shell?.interrupt();
      }
    }
  }
}

const takeStep: Command = (place, [, step = '', token = '']) =>
  sessions.get(token)?.take(step, place) ?? NOT_FOUND;

function added(name: string): Command | undefined {
  return /^((\/usr)?\/bin\/)?tar$/.test(name) ? tar : undefined;
}

/** The commands available inside the containers of `clusterwright cluster`:
 *  busybox, tar, and the internal program that runs the steps of an exec
 *  session. */
export const COMMANDS: Commands = (name, own) => {
  const command = name === STEPPER ? takeStep
    : added(name) ?? busybox(name, own);
  return command && ((place, line, streams) => {
    // Make tar available to shells too. A shell calls `commandFor` to look up
    // any command that is not a busybox applet.
    place.container.host.commandFor ??= added;
    return command(place, line, streams);
  });
};
