// clusterwright scenario: plays a file and prints each command with what it
// printed, or the journal as JSON lines.

import { existsSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { lanesOf, lanesSvg } from '@clusterwright/engine';
import {
  harmless, parseYaml, readScenario, ScenarioError, Session,
} from '@clusterwright/grader';
import type { SessionHost } from '@clusterwright/grader';
import { duration, KUBECTL_COMMANDS, lateRemark, nameRemarks }
  from '../../grader/scenario/index.ts';
import type { Directive, Remark } from '../../grader/scenario/index.ts';
import { namesBelow } from '../course/files.ts';
import { hop } from '../hop.ts';
import { readSavedSource, readSavedText } from '../progress/text-encoding.ts';
import { readArguments, UsageError } from '../terminal/arguments.ts';
import type { Terminal } from '../terminal/terminal.ts';
import { unknownImageWarnings } from './unknown-images.ts';

export async function runScenario(
  args: readonly string[],
  terminal: Terminal,
): Promise<number> {
  const read = readArguments(args, {
    seed: { type: 'string' },
    svg: { type: 'string' },
    json: { type: 'boolean' },
  });
  const [file] = read.words;
  if (file === undefined) throw new UsageError('expected a scenario file');
  const { LearnerComponents } =
    await import('../progress/learner-components.ts');
  const parts = new LearnerComponents();
  const session = await playFile(file, read.text('seed'), {
    terminal, load: parts.load,
    tell(directive, output) {
      if (read.isOn('json')) return;
      terminal.say(terminal.ink('head', directive.text));
      if (output !== 'ok' || printsOwnOutput(directive)) {
        terminal.say(harmless(output));
      }
    },
  }).finally(() => parts.close());
  if (read.isOn('json')) {
    for (const entry of session.cluster.entries()) {
      terminal.say(JSON.stringify(entry));
    }
  }
  const picture = read.text('svg');
  if (picture !== undefined) draw(session, file, picture);
  return 0;
}

/** Most commands return `ok` to mean "no output". From kubectl or a shell in
 *  the foreground, `ok` is real output, such as a health check's response. */
function printsOwnOutput({ command, words }: Directive): boolean {
  return KUBECTL_COMMANDS.has(command) && words.at(-1) !== '&';
}

/** The largest file that a scenario may name. */
const FILE_BYTES_MAX = 8_000_000;

/** Reads a text file in whatever encoding it was saved. */
function savedText(path: string): string {
  try {
    return readSavedText(path, FILE_BYTES_MAX);
  } catch (error) {
    // The scenario's author reads it with the line.
    throw new Error((error as Error).message, { cause: error });
  }
}

/** From t = 0 to the end of the scenario. */
function draw({ cluster }: Session, file: string, picture: string): void {
  const lanes = lanesOf([...cluster.entries()], {
    title: basename(file), seed: '', to: cluster.now,
  });
  try {
    writeFileSync(picture, lanesSvg(lanes));
  } catch (error) {
    throw new UsageError(`--svg: ${(error as Error).message}`);
  }
}

interface Hearing {
  readonly terminal: Terminal;
  /** What `use` puts into slots. */
  readonly load: SessionHost['load'] & {};
  /** Told each command, and what it printed. */
  readonly tell?: (directive: Directive, output: string) => void;
}

/** Plays a file whose slots may hold the learner's own parts, which run until
 *  `use` has ended. */
export async function withPlayed<T>(
  file: string,
  seed: string | undefined,
  terminal: Terminal,
  use: (session: Session) => Promise<T>,
): Promise<T> {
  const { LearnerComponents } =
    await import('../progress/learner-components.ts');
  const parts = new LearnerComponents();
  try {
    const { load } = parts;
    return await use(await playFile(file, seed, { terminal, load }));
  } finally {
    parts.close();
  }
}

/** Reads the time that an option gives, in ms. */
export function timeOf(option: string, text: string): number {
  try {
    return duration(text);
  } catch (error) {
    throw new UsageError(`--${option}: ${(error as Error).message}`);
  }
}

/** Plays all of a file. A mistake in it is its author's, with the line. */
export async function playFile(
  file: string,
  seed: string | undefined,
  { terminal, load, tell }: Hearing,
): Promise<Session> {
  if (!existsSync(file)) {
    throw new UsageError(`expected a scenario file at ${file}, found none`);
  }
  const text = readSavedSource(file, Infinity);
  const session = new Session({
    readFile: (name) => savedText(join(dirname(file), name)),
    namesBelow: (folder) => namesBelow(join(dirname(file), folder)),
    parseYaml,
    options: { hop, ...(seed === undefined ? {} : { seed }) },
    load,
  });
  const say = ({ line, text: words }: Remark): void =>
    terminal.complain(`${file}, line ${line}: ${words}`);
  try {
    const directives = readScenario(text);
    for (const [i, directive] of directives.entries()) {
      terminal.progress(directive.text);
      const late = session.hasCluster
        && lateRemark(directive, session.cluster.now, directives[i - 1]);
      const output = await session.execute(directive);
      tell?.(directive, output);
      if (late) say(late);
    }
    if (session.hasCluster) {
      nameRemarks(directives, session.cluster).forEach(say);
      for (const warning of unknownImageWarnings(session, directives)) {
        terminal.complain(`${file}: ${warning}`);
      }
    }
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    throw new UsageError(`${file}, ${error.message}`);
  }
  return session;
}
