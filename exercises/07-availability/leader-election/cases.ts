// Reads what a candidate did in the stories, and gives each rule the shortest
// story that breaks it.

import type { Millis } from '#engine';
import { cases } from '#kit';
import type { CaseFault, FailedCase } from '#kit';
import type { Learner } from './contract.ts';
import { playStories, TRANSCRIPT_MAX } from './driver.ts';
import type { Deed } from './driver.ts';
import { stories, storyWords, timeWords } from './inputs.ts';
import type { Story } from './inputs.ts';
import { Monitor } from './model.ts';
import type { Complaint, RuleId } from './model.ts';

interface TimedFault extends CaseFault<RuleId> {
  /** The script's time at which the rule was broken. */
  readonly when: Millis;
}

type Failed = FailedCase<Story, TimedFault>;

interface Found {
  readonly complaint: Complaint;
  /** Time within the story. */
  readonly when: Millis;
  /** Candidate's deed that broke the rule; absent if it failed to act. */
  readonly deed?: Deed;
}

const SHARED = 'what your calls of lead share: the same story went well while '
  + 'it was the first and only one';
const DATES = 'where you go by a date, which only its own machine believes';
const NO_ACCOUNT: Complaint = [
  'takes-over', 'a candidate that can be followed through the story',
  'left no account', 'what keeps it from waiting',
];

export const suite = cases<Learner, Story, TimedFault>({
  scenario: 'questions',
  inputs: stories,
  runAll: playStories,
  outputLimit: TRANSCRIPT_MAX,
  check(story, transcript, { index, proven }) {
    const found = faultIn(story, transcript, proven);
    if (found === undefined) return undefined;
    const { complaint: [rule, expected, happened, look], when, deed } = found;
    return {
      rule, look, when, expected: `${expected} (${storyWords(story, when)})`,
      happened: `at ${timeWords(when)} of that story you ${happened}`,
      // If the candidate failed to act, there is no line to blame.
      ...deed ? placeOf(deed, index) : { asked: undefined as never },
    };
  },
  review(failed, { proven }) {
    // Rules count only for a candidate that has replaced a silent holder.
    if (!proven.has('one-at-the-helm')) proven.clear();
    const all = blamingDates(failed);
    const [first] = all;
    // Case 1 repeats case 0, so it can only fail first through shared state.
    return first?.index === 1
      ? [{ ...first, fault: { ...first.fault, look: SHARED } }]
      : all.toSorted((a, b) =>
        sizeOf(a) - sizeOf(b) || a.fault.when - b.fault.when);
  },
});

/** If a rule breaks only in scripts with clock skew, the real mistake is that
 *  the candidate trusts dates, so `own-clock` fails instead. */
function blamingDates(failed: readonly Failed[]): Failed[] {
  const withoutSkew = new Set(failed
    .filter(({ input, fault }) => !isSkewed(input, fault.when))
    .map(({ fault }) => fault.rule));
  return failed.map((each) => (withoutSkew.has(each.fault.rule) ? each
    : { ...each, fault: { ...each.fault, rule: 'own-clock', look: DATES } }));
}

/** The number of scripted events up to the failure. */
function sizeOf({ input, fault }: Failed): number {
  return input.happenings.filter(({ at }) => at <= fault.when).length;
}

function isSkewed({ happenings }: Story, when: Millis): boolean {
  return happenings.some(({ is, at }) => is === 'skew' && at <= when);
}

function placeOf([at, , what]: Deed, asked: number) {
  const call = typeof what === 'object' ? what.verb : what;
  return { asked, step: { call, at: at + 0.5 } };
}

function faultIn(
  story: Story, text: string, proven: Set<RuleId>,
): Found | undefined {
  const monitor = new Monitor(story);
  try {
    const deeds = JSON.parse(text) as readonly Deed[];
    for (const [i, deed] of deeds.entries()) {
      const [, when, what] = deed;
      const [due = 0, missed] = monitor.overdue(when) ?? [];
      if (missed !== undefined) return { complaint: missed, when: due };
      const complaint = monitor.follow(deed, deeds[i + 1]);
      if (complaint !== undefined) return { complaint, when, deed };
      if (what === 'over' && when === story.ends) return undefined;
    }
  } catch {
    // Transcripts come out of the learner's realm, and may be any text.
  } finally {
    for (const rule of monitor.proven) proven.add(rule);
    if (monitor.proven.has('one-at-the-helm') && isSkewed(story, story.ends)) {
      proven.add('own-clock');
    }
  }
  return { complaint: NO_ACCOUNT, when: 0 };
}
