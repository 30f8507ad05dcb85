// A session of /cluster/ as text: which cluster it began with, and what was
// done to it when. It is a scenario as the runner plays it, and since the
// engine is deterministic, this text is all that a link has to carry.
import {
  parseDuration, readNodes, readScenario, readStep,
} from '../../grader/scenario/index.ts';
import type { Directive } from '../../grader/scenario/index.ts';
import { parseYaml } from '../../grader/base/yaml.ts';

/** One command of a session, with its input. */
export interface Deed {
  /** Virtual milliseconds since t = 0, a whole number. */
  readonly at: number;
  /** 'kubectl apply -f -', 'crash node-2' */
  readonly text: string;
  /** Text for `-f -`, or the nodes of a `join`. */
  readonly input: string;
}

export interface Story {
  /** The comment above the story; '' if there is none. */
  readonly about: string;
  /** `use slot=… file=…`: whose components stand in the slots. */
  readonly uses: readonly string[];
  /** 'cluster trio seed=1', and nodes as YAML. */
  readonly begin: Pick<Deed, 'text' | 'input'>;
  /** Sorted by time; no two have the same. */
  readonly deeds: readonly Deed[];
}

/** Why a text is no story, as a sentence. */
export class StoryError extends Error {
  override readonly name = 'StoryError';
}

export const DEEDS_MAX = 300;
export const NODES_MAX = 50;
/** A day of virtual time. */
export const TIME_MS_MAX = 24 * 3_600_000;
const ABOUT_LENGTH_MAX = 600;

/** Commands of the scenario language that begin a cluster, let time pass or
 *  look at it. All others do something, and only these are a story's deeds. */
const NO_DEEDS = new Set([
  'check', 'cluster', 'expect', 'run', 'show', 'state', 'use',
]);

export function isDeed(text: string): boolean {
  const [command] = /^\S*/.exec(text)!;
  return !NO_DEEDS.has(command);
}

/** An input as a scenario can hold it: in one, an empty line ends a command.
 *  A line of one space means the same to YAML. */
export function inputOf(text: string): string {
  const lines = text.replace(/\r\n?/g, '\n').trimEnd().split('\n');
  if (lines.includes('----')) {
    throw new StoryError('expected manifests, found a line "----"');
  }
  return lines.map((line) => (line === '' ? ' ' : line)).join('\n');
}

export function storyText({ about, uses, begin, deeds }: Story): string {
  const comment = about === '' ? [] : [about.replace(/^/gm, '# ').trimEnd()];
  const blocks = [
    ...comment, ...uses, blockOf(begin),
    ...deeds.map((deed) => `at ${deed.at / 1_000}s ${blockOf(deed)}`),
  ];
  return `${blocks.join('\n\n')}\n`;
}

function blockOf({ text, input }: Pick<Deed, 'text' | 'input'>): string {
  return input === '' ? text : `${text}\n${input}`;
}

/** Parses a story. Throws a StoryError, or a ScenarioError with the line's
 *  number. */
export function readStory(text: string): Story {
  const directives = readScenario(text);
  const uses = directives.filter(({ command }) => command === 'use');
  const [begin, ...rest] = directives.slice(uses.length);
  if (begin?.command !== 'cluster') {
    throw new StoryError('expected "cluster" as the first command');
  }
  if (rest.length > DEEDS_MAX) {
    throw new StoryError(`expected at most ${DEEDS_MAX} commands, found ${
      rest.length}`);
  }
  const deeds = rest.map(deedOf);
  const late = deeds.find(({ at }, i) => at <= (deeds[i - 1]?.at ?? -1));
  if (late !== undefined) {
    throw new StoryError(`expected commands in the order of their times; "${
      late.text}" comes too early`);
  }
  countNodes([begin, ...rest]);
  return {
    about: aboutOf(text), uses: uses.map((use) => use.text),
    begin: { text: begin.text, input: begin.input.trimEnd() }, deeds,
  };
}

function deedOf({ at, text, input, command }: Directive): Deed {
  if (at === undefined) {
    throw new StoryError(`expected a time before every command: at 5s ${text}`);
  }
  if (at > TIME_MS_MAX) {
    throw new StoryError(`expected a time of at most 24h, found "${text}" `
      + 'after it');
  }
  if (!isDeed(command)) {
    throw new StoryError(`expected a command that does something, found "${
      text}"`);
  }
  // Whether somebody waited for its end is found out anew.
  const line = text.replace(/ &$/, '');
  return { at: Math.round(at), text: line, input: input.trimEnd() };
}

const BRINGS_NODES = new Set(['cluster', 'join', 'register']);

function countNodes(directives: readonly Directive[]): void {
  const count = directives
    .filter(({ command, input }) => BRINGS_NODES.has(command) && input !== '')
    .reduce((sum, { input }) => sum + readNodes({ parseYaml }, input).length,
      0);
  if (count <= NODES_MAX) return;
  throw new StoryError(`expected at most ${NODES_MAX} nodes, found ${count}`);
}

/** The comment before the first command. */
function aboutOf(text: string): string {
  const lines = text.split('\n');
  const end = lines.findIndex((line) => line !== '' && !line.startsWith('#'));
  return lines.slice(0, end).filter((line) => line !== '')
    .map((line) => line.replace(/^# ?/, '')).join('\n')
    .slice(0, ABOUT_LENGTH_MAX);
}

/** A scenario's mistake without the line's number, where there is one line. */
export function sentenceOf({ message }: Error): string {
  return message.replace(/^line \d+: /, '');
}

/** Milliseconds that `run for TIME` skips; undefined for other commands. */
export function leapOf(text: string): number | undefined {
  const { command, words } = readStep(text);
  if (command !== 'run' || words.length !== 2 || words[0] !== 'for') {
    return undefined;
  }
  return parseDuration(words[1]!);
}
