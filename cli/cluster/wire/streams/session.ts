// Runs a command in a container on a client's streams.
//
// The engine's exec is one request and one reply. So the request names a
// session by a token, as a runtime's streaming server does upstream, and the
// streams go by that session: output at once, and input with further execs,
// since a program may be woken only within a turn of its machine.

import { randomUUID } from 'node:crypto';
import { busybox, execute, InteractiveShell }
  from '../../../../engine/entry/wire.ts';
import type {
  Command, Commands, Place, Process, Streams,
} from '../../../../engine/entry/wire.ts';
import { ClientInput } from './client-input.ts';
import { tar } from './tar.ts';

/** Text, the end of the input, Ctrl-C, or the client's leaving. */
export type Input = { readonly text: string } | 'end' | 'interrupt' | 'hangUp';

/** Steps of a session, each of which is one exec. `look` ends with 0 if there
 *  is something to run, `run` as that does, and `feed` hands over the input. */
export type Step = 'look' | 'run' | 'feed';

export interface SessionOptions extends Pick<Streams, 'out' | 'error'> {
  /** Program and arguments; undefined to attach to the container's own. */
  readonly command: readonly string[] | undefined;
  readonly hasTerminal: boolean;
}

/** Name of the program that takes steps. No file can have it. */
const STEPPER = '\0session';
const SHELL = /^(\/(usr\/)?bin\/)?(a|ba)?sh( -[il]+| --login)*$/;
const NOT_FOUND = 127;

const sessions = new Map<string, Session>();

export class Session {
  /** Input that waits for the next step. */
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

  /** Gives the command with which an exec takes that step. */
  commandFor(step: Step): readonly string[] {
    return [STEPPER, step, this.#token];
  }

  close(): void {
    sessions.delete(this.#token);
  }

  take(step: string, place: Place): number | Process<number> {
    if (step === 'run') return this.#run(place);
    if (step === 'look') return this.#look(place);
    // Ending first keeps this step out of what a `ps` in the input prints.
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
    // Output of the container's own shell belongs into its log, too.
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

/** Commands of the images in a served cluster: busybox's, tar, and the one that
 *  takes a session's steps. */
export const COMMANDS: Commands = (name, own) => {
  const command = name === STEPPER ? takeStep
    : added(name) ?? busybox(name, own);
  return command && ((place, line, streams) => {
    // Shells ask their container's host for what is no applet.
    place.container.host.commandFor ??= added;
    return command(place, line, streams);
  });
};
