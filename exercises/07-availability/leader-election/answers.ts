// Reads what a candidate did in the stories, and gives each rule the shortest
// story that breaks it.

import type { Millis } from '#engine';
import type { Failure } from '#kit';
import type { Complaint, RuleId } from './faults.ts';
import { Monitor } from './monitor.ts';
import type { Deed } from './stage.ts';
import { stories } from './stories.ts';
import { storyWords, timeWords } from './story.ts';
import type { Story } from './story.ts';

export interface Judged {
  readonly failures: ReadonlyMap<RuleId, Failure>;
  /** Rules that were kept where there was something to do. */
  readonly proven: ReadonlySet<RuleId>;
}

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

/** `at` is the cluster's time at which the transcripts were stored. */
export function judgeTexts(texts: readonly string[], at: Millis): Judged {
  const proven = new Set<RuleId>();
  const all = stories().flatMap((story, asked) => {
    const found = faultIn(story, texts[asked] ?? '', proven);
    return found === undefined ? [] : [{ ...found, story, asked }];
  });
  const isShared = all[0]?.asked === 1;
  const size = ({ story, when }: typeof all[number]): number =>
    story.happenings.filter((each) => each.at <= when).length;
  const told = isShared ? all.slice(0, 1)
    : all.toSorted((a, b) => size(a) - size(b) || a.when - b.when);
  const plain = new Set(all.filter(({ story, when }) => !isSkewed(story, when))
    .map(({ complaint: [rule] }) => rule));
  const failures = new Map<RuleId, Failure>();
  for (const { complaint, when, deed, story, asked } of told) {
    const [broken, expected, happened, look] = complaint;
    // Rules that break only in stories with a wrong clock are charged to
    // own-clock, since the candidate's mistake is that it trusts dates.
    const rule = plain.has(broken) ? broken : 'own-clock';
    if (failures.has(rule)) continue;
    failures.set(rule, {
      expected: `${expected} (${storyWords(story, when)})`,
      happened: `at ${timeWords(when)} of that story you ${happened}`,
      look: isShared ? SHARED : rule === broken ? look : DATES,
      at, entries: [], ...deed && placeOf(deed, asked),
    });
  }
  // Rules count only for a candidate that has replaced a silent holder.
  const hasReplaced = proven.has('one-at-the-helm');
  return { failures, proven: hasReplaced ? proven : new Set() };
}

function isSkewed({ happenings }: Story, when: Millis): boolean {
  return happenings.some(({ is, at }) => is === 'skew' && at <= when);
}

function placeOf([at, , what]: Deed, asked: number): Partial<Failure> {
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
