// Properties of an election, in the order in which they are told: those that
// name a cause come before those that name its harm.

import type { v1 } from '#engine';
import { fail, pass } from '#kit';
import type { Check, Failure, Run } from '#kit';
import { answersIn } from '../../../grader/kit/case-transport.ts';
import { replayOf } from './answers.ts';
import { exploreAtOnce } from './explore.ts';
import type { Explored, Found } from './explore.ts';
import type { Move } from './members.ts';
import type { RuleId } from './rules.ts';
import { ORDERINGS, setupsIn } from './setups.ts';
import {
  actionsText, inputText, logText, savedText, stateText,
} from './words.ts';

const WORDS: Readonly<Record<RuleId, readonly [string, look: string]>> = {
  'majority-elects': [
    'A fit candidate asks all others, they say yes, and a majority makes it '
      + 'the leader.',
    'what the task asks of a member in that step',
  ],
  'saved-before-sent': [
    'Term and vote are on the disk before anybody hears of them.',
    'which changes you save, and where the save stands among the actions',
  ],
  'terms-never-go-back': [
    'No member goes back to an earlier term, or acts on a message from one.',
    'the member\'s term, beside that of the message or on the disk',
  ],
  'later-term-deposes': [
    'Whoever hears of a later term follows in it, and whoever asks in an '
      + 'earlier one is told so.',
    'what you do about a message\'s term, whatever its type and your role',
  ],
  'one-vote-a-term': [
    'Each member gives one vote in a term, crash or no crash.',
    'when a vote is noted, and what makes it free again',
  ],
  'leader-has-the-log': [
    'No vote goes to a log that is behind, so no leader lacks what is '
      + 'committed.',
    'how you compare the ends of two logs',
  ],
  'one-leader-a-term': [
    'A term has at most one leader, which more than half have voted for.',
    'which answers a candidate counts, how many it needs, and when it gives up',
  ],
};

/** Record that was judged last: a verdict plays the orderings twice. */
let last: { readonly text: string; readonly explored: Explored } | undefined;

/** Undefined for a run that asks for no orderings. */
function exploredIn(run: Run): Explored | undefined {
  const wish = run.of('stored').find(({ resource, key }) =>
    resource === 'configmaps' && key === `default/${ORDERINGS}`);
  if (wish === undefined) return undefined;
  const setups = setupsIn(wish.after as v1.ConfigMap);
  const [record = ''] = answersIn(run).texts;
  const text = `${JSON.stringify(setups)}\n${record}`;
  if (last?.text !== text) {
    last = { text, explored: exploreAtOnce(setups, replayOf(record)) };
  }
  return last.explored;
}

function moveText({ id, input, done, hasCrashed, to }: Move): string {
  const crash = input === undefined ? 'crashes and starts again'
    : 'crashes in the middle of that step and starts again';
  const deeds = [
    input && inputText(input), actionsText(done), hasCrashed && crash,
  ].filter(Boolean).join(', then ');
  return `${id} ${deeds}${to ? `; it is ${stateText(to.answer)}` : ''}`;
}

function storyOf({ setup, starts, moves }: Found): string[] {
  const beginning = setup.map(({ saved, last: end }, i) =>
    `${starts[i]!.id} starts from ${savedText(saved)}, and has ${
      logText(end)}`);
  return [
    ...beginning, ...moves.map((move, i) => `step ${i + 1}: ${moveText(move)}`),
  ];
}

/** Marks no line: a mistake in an election is seldom where it shows. */
export function failureOf(found: Found, at: number): Failure {
  const { fault: { rule, expected, happened }, moves } = found;
  const first = moves.findIndex(({ faults }) => faults.length > 0);
  const cause = moves[first]?.faults[0];
  const isEarlier = cause !== undefined && first < moves.length - 1;
  return {
    expected, at, entries: [], world: { steps: storyOf(found) },
    happened: `${moves.length === 0 ? 'at its start'
      : `in step ${moves.length}`}, ${happened}`,
    look: isEarlier
      ? `step ${first + 1}, where the rules ask for ${cause.expected}, and ${
        cause.happened}`
      : WORDS[rule][1],
  };
}

/** Members that do nothing break no safety property, so none counts as shown
 *  until somebody has been elected. */
export const checks = (Object.keys(WORDS) as RuleId[]).map((id): Check => ({
  id, sentence: WORDS[id][0],
  run(run) {
    const explored = exploredIn(run);
    const found = explored?.found.get(id);
    return found === undefined ? pass(explored?.hasElected ?? false)
      : fail(failureOf(found, answersIn(run).at));
  },
}));
