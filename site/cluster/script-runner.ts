// Runs a script of timed commands on a simulated cluster. The clock stops only
// at whole milliseconds, after everything due by then has run. A replay
// therefore gives the same results no matter where it is paused.
import type { Cluster, KubectlRun } from '../../engine/index.ts';
import { ContainerShell, keysSentBy, shellOpenedBy }
  from '../../engine/entry/container-shell.ts';
import {
  KUBECTL_COMMANDS, readStep, ScenarioError, Session, startKubectl,
} from '../../grader/scenario/index.ts';
import type { SessionHost } from '../../grader/scenario/index.ts';
import { sentenceOf } from './session-script.ts';
import type { Command, Script } from './session-script.ts';

/** A command that has been run, with its result. */
export interface CommandResult extends Command {
  /** The command's output so far. */
  readonly output: string;
  /** True while a kubectl command is still running. */
  readonly isWaiting: boolean;
  readonly hasFailed: boolean;
  /** Set if the output only confirms that a scenario command has run. */
  readonly isSilent?: true;
  /** Set if the command opened a shell in a container or was typed into one. */
  readonly shell?: ShellState;
}

interface ShellState {
  /** The prompt at which the command was typed. */
  readonly typedAt: string;
  /** The prompt after the command, or '' while the command is running. */
  readonly prompt: string;
  /** When the shell exited, if it did so before the next input. */
  readonly endedAt?: number;
}

interface OpenShell {
  readonly shell: ContainerShell;
  /** The index of the latest input, which gets the shell's new output. */
  readonly index: number;
  output: string;
}

interface Waiting {
  readonly index: number;
  readonly run: KubectlRun;
  /** The length of the output when it was last polled, used to detect new
   *  text. */
  heard: number;
}

/** Output beyond this length is cut from the beginning, because `kubectl logs
 *  -f` can run for hours. */
const OUTPUT_LENGTH_MAX = 100_000;
/** Exit code after Ctrl-C. */
const INTERRUPTED = 130;

/** An open shell is checked at every multiple of this time, so that its exit
 *  gets the same timestamp in every replay. */
const SHELL_CHECK_MS = 100;

function outputOf(text: string): string {
  const shown = text.length <= OUTPUT_LENGTH_MAX ? text
    : text.slice(text.indexOf('\n', text.length - OUTPUT_LENGTH_MAX) + 1);
  return shown.replace(/\n$/, '');
}

/** Returns true if an error was caused by the user's command. Any other error
 *  is a bug in the engine. */
export function isSentence(error: unknown): error is Error {
  return error instanceof ScenarioError
    || (error instanceof Error && error.name === 'Error');
}

export class ScriptRunner {
  readonly #session: Session;
  #story: Script;
  readonly #done: CommandResult[] = [];
  #waiting: readonly Waiting[] = [];
  #open: OpenShell | undefined;
  /** Indexes of kubectl commands that were still running when the next command
   *  came. */
  readonly #overlaps = new Set<number>();
  /** The indexes of the script's commands that failed as invalid when replayed,
   *  for example because the user inserted an earlier command that deleted
   *  their target. */
  readonly #impossible = new Set<number>();
  /** Incremented whenever a command is run or its output or status changes, so
   *  that callers can detect updates. */
  changes = 0;

  private constructor(session: Session, story: Script) {
    this.#session = session;
    this.#story = story;
  }

  /** Creates the script's cluster, with the clock at 0. */
  static async begin(story: Script, host: SessionHost): Promise<ScriptRunner> {
    const session = new Session(host);
    for (const use of story.uses) await session.execute(readStep(use));
    const { text, input } = story.begin;
    await session.execute({ ...readStep(text), input });
    return new ScriptRunner(session, story);
  }

  get cluster(): Cluster {
    return this.#session.cluster;
  }

  get now(): number {
    return this.cluster.now;
  }

  /** The next whole millisecond at which a message arrives, a timer fires or a
   *  scripted command is due. */
  get nextAt(): number {
    const { nextAt } = this.cluster.kernel.agenda;
    const deedAt = this.#story.deeds[this.#done.length]?.at ?? Infinity;
    return Math.max(
      this.now + 1, Math.min(Math.ceil(nextAt / 1_000), deedAt),
    );
  }

  get done(): readonly CommandResult[] {
    return this.#done;
  }

  /** The commands that have run, followed by those still scheduled. */
  get deeds(): readonly (CommandResult | Command)[] {
    return [...this.#done, ...this.#story.deeds.slice(this.#done.length)];
  }

  /** The script to replay when the user rewinds the simulation. It omits the
   *  commands that have become invalid. */
  get repeated(): Script {
    return {
      ...this.#story,
      deeds: this.#story.deeds.filter((_, i) => !this.#impossible.has(i)),
    };
  }

  /** The script in a form that can be exported as a scenario. If a kubectl
   *  command was still running when the next command started, `&` is appended
   *  to it so that a replay does not wait for it. */
  get story(): Script {
    const { deeds } = this.#story;
    const alone = new Set(this.#waiting.map(({ index }) => index));
    const marked = deeds.map((deed, i) => (
      alone.has(i) || this.#overlaps.has(i)
        ? { ...deed, text: `${deed.text} &` } : deed
    ));
    return {
      ...this.#story,
      deeds: marked.filter((_, i) => !this.#impossible.has(i)),
    };
  }

  /** Runs the simulation until `to`, a whole number of milliseconds, executing
   *  each of the script's commands when it is due. */
  async playTo(to: number): Promise<void> {
    for (;;) {
      const next = this.#story.deeds[this.#done.length];
      if (next === undefined || next.at > to) break;
      await this.#runTo(next.at);
      await this.#repeat(next);
    }
    await this.#runTo(to);
  }

  /** Runs a command now and inserts it into the script, keeping later commands.
   *  If the command is invalid, throws without running it. */
  async enter(text: string, input: string): Promise<void> {
    // After a rewind, the clock may be exactly at an earlier command's time.
    // Advance the clock, because no two commands may share a timestamp.
    while (this.#done.at(-1)?.at === this.now) {
      await this.playTo(this.now + 1);
    }
    // Strip a trailing `&`, because the cluster page already runs every command
    // without waiting for it to finish.
    const deed = { at: this.now, text: text.replace(/\s*&$/, ''), input };
    const index = this.#done.length;
    await this.#perform(deed);
    const deeds = this.#story.deeds.toSpliced(index, 0, deed);
    this.#story = { ...this.#story, deeds };
    // Make sure that the next command gets a different timestamp.
    await this.playTo(this.now + 1);
  }

  /** Drops the scripted commands that have not run yet. */
  forgetLater(): void {
    const deeds = this.#story.deeds.slice(0, this.#done.length);
    this.#story = { ...this.#story, deeds };
  }

  /** Replays a scripted command. If an earlier change has made the command
   *  invalid, the error is recorded as the command's output. */
  async #repeat(deed: Command): Promise<void> {
    try {
      await this.#perform(deed);
    } catch (error) {
      if (!isSentence(error)) throw error;
      this.#impossible.add(this.#done.length);
      this.#note(this.#done.length, {
        ...deed, output: sentenceOf(error), isWaiting: false, hasFailed: true,
      });
    }
  }

  async #runTo(at: number): Promise<void> {
    while (this.#open !== undefined && this.now < at) {
      const next = (Math.floor(this.now / SHELL_CHECK_MS) + 1) * SHELL_CHECK_MS;
      await this.cluster.runAsync(Math.min(next, at) - this.now);
      this.#hearShell(this.#open);
    }
    if (at > this.now) await this.cluster.runAsync(at - this.now);
    this.#hear();
  }

  async #perform(deed: Command): Promise<void> {
    const directive = { ...readStep(deed.text), input: deed.input };
    const index = this.#done.length;
    for (const each of this.#waiting) this.#overlaps.add(each.index);
    if (!KUBECTL_COMMANDS.has(directive.command)) {
      const output = await this.#session.execute(directive);
      // Round up, because `trace` can leave the clock between milliseconds.
      await this.#runTo(Math.ceil(this.now));
      this.#note(index, {
        ...deed, output, isWaiting: false, hasFailed: false,
        ...output === 'ok' && { isSilent: true },
      });
      return;
    }
    const run = await startKubectl(this.#session, directive);
    this.#waiting = [...this.#waiting, { index, run, heard: 0 }];
    this.#note(index, {
      ...deed, output: '', isWaiting: true, hasFailed: false,
      ...this.#joinShell(deed, run, index),
    });
  }

  /** If a command opens a shell or types into one, makes it the command that
   *  gets the shell's output. */
  #joinShell(
    { text }: Command, run: KubectlRun, index: number,
  ): Pick<CommandResult, 'shell'> {
    const open = this.#open;
    if (open === undefined) {
      if (shellOpenedBy(text) === undefined) return {};
      this.#open = { shell: new ContainerShell(run), index, output: '' };
      return { shell: { typedAt: '', prompt: '' } };
    }
    if (keysSentBy(text) === undefined) return {};
    this.#note(open.index, { ...this.#done[open.index]!, isWaiting: false });
    const typedAt = open.shell.prompt;
    open.shell.noteInput();
    this.#open = { shell: open.shell, index, output: '' };
    return { shell: { typedAt, prompt: '' } };
  }

  #hearShell(open: OpenShell): void {
    const { shell, index } = open;
    const done = this.#done[index]!;
    const { prompt, isOpen, isBusy } = shell;
    const text = shell.read();
    if (text === '' && isOpen && prompt === done.shell!.prompt) return;
    open.output = (open.output + text).slice(-2 * OUTPUT_LENGTH_MAX);
    const checkedAt
      = (Math.ceil(this.now / SHELL_CHECK_MS) - 1) * SHELL_CHECK_MS;
    this.#note(index, {
      ...done, output: outputOf(open.output), isWaiting: isBusy,
      shell: {
        ...done.shell!, prompt,
        ...(isOpen ? {} : { endedAt: Math.max(done.at, checkedAt) }),
      },
    });
    if (!isOpen) this.#open = undefined;
  }

  #note(index: number, done: CommandResult): void {
    this.#done[index] = done;
    this.changes += 1;
  }

  #hear(): void {
    for (const each of this.#waiting) {
      const { index, run: { result, printed } } = each;
      if (this.#done[index]!.shell !== undefined) continue;
      const heard = printed.length;
      if (result === undefined && heard === each.heard) continue;
      each.heard = heard;
      const { code = 0 } = result ?? {};
      this.#note(index, {
        ...this.#done[index]!, output: outputOf(printed),
        isWaiting: result === undefined,
        hasFailed: code !== 0 && code !== INTERRUPTED,
      });
    }
    this.#waiting = this.#waiting
      .filter(({ run }) => run.result === undefined);
  }
}
