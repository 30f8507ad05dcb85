// Implements pods/exec and pods/attach, independent of the stream protocol.
// Upstream: the kubelet's streaming/remotecommand. Unlike upstream, attach
// sends input only to a shell. For other programs, it just shows their output.

import type { Readable } from 'node:stream';
import { ENDLESS_MS } from '../../../../engine/entry/wire-protocols.ts';
import type { ExecOutcome, LogOutcome }
  from '../../../../engine/entry/wire-protocols.ts';
import { Refusal } from '../../http-errors.ts';
import { bytesOf, textOf, TextReader } from './byte-text.ts';
import { Keyboard } from './line-discipline.ts';
import { linesFrom } from './log.ts';
import { messageOf } from './pod-subresources.ts';
import type { AskPod } from './pod-subresources.ts';
import { Session } from './exec-session.ts';
import type { Input, Step } from './exec-session.ts';

export interface CommandOptions {
  /** The program and its arguments, or undefined for attach. */
  readonly command: readonly string[] | undefined;
  readonly container: string;
  readonly stdin: boolean;
  readonly stdout: boolean;
  readonly stderr: boolean;
  readonly tty: boolean;
}

/** The stdin, stdout, stderr and status streams of one client. */
export interface Channels {
  readonly stdin: Readable;
  write(stream: 'stdout' | 'stderr', bytes: Buffer): void;
  /** Sends the Status with the command's result, and closes all streams. */
  end(status: object): void;
  /** Resolves when the connection is closed, by either end. */
  readonly closed: Promise<unknown>;
}

/** The most input that one command may receive. The limit is needed because
 *  containers' pipes and disks are stored in this process's memory. */
const INPUT_BYTES_MAX = 64 * 1024 * 1024;

export function commandOptionsOf(
  isAttach: boolean,
  query: ReadonlyMap<string, readonly string[]>,
): CommandOptions {
  const [stdin, stdout, stderr, tty] = ['stdin', 'stdout', 'stderr', 'tty']
    .map((name) => !/^(0|false)$/i.test(query.get(name)?.[0] ?? '0')) as
    [boolean, boolean, boolean, boolean];
  const command = isAttach ? undefined : query.get('command') ?? [];
  if (!stdin && !stdout && !stderr) {
    throw new Refusal(400, 'BadRequest',
      'you must specify at least 1 of stdin, stdout, stderr');
  }
  if (command?.length === 0) {
    throw new Refusal(400, 'BadRequest',
      'you must specify at least one command for the container');
  }
  const container = query.get('container')?.[0] ?? '';
  return { command, container, stdin, stdout, stderr: stderr && !tty, tty };
}

export class RemoteCommand {
  readonly #ask: AskPod;
  readonly #options: CommandOptions;
  readonly #session: Session;
  #channels: Channels | undefined;
  /** False for a `kubectl attach` that cannot send input to a shell. The client
   *  then only follows the container's log. */
  #isRun = true;
  #isFeeding = false;
  #isOver = false;
  #hasLeft = false;

  constructor(ask: AskPod, options: CommandOptions) {
    this.#ask = ask;
    this.#options = options;
    this.#session = new Session({
      command: options.command, hasTerminal: options.tty,
      out: (text) => this.#print('stdout', text),
      error: (text) => this.#print('stderr', text),
    });
  }

  /** Rejects with the engine's error unless the container is running. */
  async prepare(): Promise<void> {
    const { exitCode } = await this.#take('look');
    this.#isRun = exitCode === 0
      && (this.#options.command !== undefined || this.#options.stdin);
  }

  async serve(channels: Channels): Promise<void> {
    this.#channels = channels;
    void channels.closed.then(() => {
      this.#hasLeft = true;
      // As upstream, a program without a terminal keeps running after the
      // client disconnects.
      this.#hand(this.#options.tty ? 'hangUp' : 'end');
    });
    try {
      const exitCode = await (this.#isRun ? this.#run() : this.#follow());
      channels.end(statusOf(exitCode));
    } catch (error) {
      channels.end(failure('InternalError', messageOf(error)));
    }
  }

  close(): void {
    this.#isOver = true;
    this.#session.close();
  }

  async #run(): Promise<number> {
    const { command, stdin } = this.#options;
    if (stdin) this.#listen(this.#channels!);
    else this.#hand('end');
    const { exitCode } = await this.#take('run');
    if (command === undefined) return 0;
    if (!this.#session.isMissing) return exitCode;
    // The program is missing. Repeat the command as a plain exec request, which
    // also fails, to get the container runtime's own error message.
    const told = await this.#exec(command);
    this.#channels!.write('stderr', bytesOf(told.stderr));
    return told.exitCode;
  }

  async #follow(): Promise<number> {
    const { container } = this.#options;
    this.#channels!.stdin.resume();
    const first = await this.#ask<LogOutcome>('log',
      { container, tailLines: 0 });
    for await (const bytes of linesFrom(this.#ask, { container }, first)) {
      if (this.#hasLeft) break;
      this.#print('stdout', textOf(bytes));
    }
    return 0;
  }

  #listen(channels: Channels): void {
    const reader = new TextReader();
    const keyboard = this.#options.tty ? new Keyboard(
      (text) => this.#print('stdout', text), (input) => this.#hand(input),
    ) : undefined;
    let size = 0;
    channels.stdin.on('data', (bytes: Buffer) => {
      size += bytes.length;
      if (size > INPUT_BYTES_MAX) {
        channels.stdin.destroy();
        channels.end(failure('RequestEntityTooLarge', 'a command takes at most '
          + `${INPUT_BYTES_MAX} bytes of input in this cluster`));
        return;
      }
      const text = reader.read(bytes);
      if (keyboard === undefined) this.#hand({ text });
      else keyboard.type(text);
    }).on('end', () => {
      this.#hand({ text: reader.end() });
      this.#hand('end');
    });
  }

  #hand(input: Input): void {
    if (!this.#isRun) return;
    this.#session.inputs.push(input);
    // Ignore errors in delivering input. The same error fails the request that
    // runs the command, which reports it to the client.
    if (!this.#isFeeding) this.#feed().catch(() => {});
  }

  async #feed(): Promise<void> {
    this.#isFeeding = true;
    try {
      while (this.#session.inputs.length > 0 && !this.#isOver) {
        await this.#take('feed');
      }
    } finally {
      this.#isFeeding = false;
    }
  }

  #take(step: Step): Promise<ExecOutcome> {
    return this.#exec(this.#session.commandFor(step), step === 'run');
  }

  #exec(command: readonly string[], isLong = false): Promise<ExecOutcome> {
    const { container } = this.#options;
    return this.#ask('exec', { command, container },
      isLong ? ENDLESS_MS : undefined);
  }

  #print(stream: 'stdout' | 'stderr', text: string): void {
    const { tty } = this.#options;
    const to = tty ? 'stdout' : stream;
    if (!this.#options[to] || this.#hasLeft || text === '') return;
    const shown = tty ? text.replaceAll('\n', '\r\n') : text;
    this.#channels!.write(to, bytesOf(shown));
  }
}

function statusOf(exitCode: number): object {
  if (exitCode === 0) return { metadata: {}, status: 'Success' };
  return {
    ...failure('NonZeroExitCode',
      `command terminated with non-zero exit code: ${exitCode}`),
    details: { causes: [{ reason: 'ExitCode', message: String(exitCode) }] },
  };
}

function failure(reason: string, message: string): object {
  return { metadata: {}, status: 'Failure', message, reason };
}
