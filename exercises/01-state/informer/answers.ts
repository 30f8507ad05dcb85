// Reads what an informer did in the stories, and gives each rule the shortest
// story that breaks it.

import type { Failure, Run } from '#kit';
import { answersIn } from '../../../grader/kit/case-transport.ts';
import { cacheFault, noticeFault, syncFault } from './faults.ts';
import type { Fault, RuleId, Scene } from './faults.ts';
import { dutiesOf, storyWords } from './model.ts';
import { requestFault, requestRule, thrownFault, waitFault }
  from './requests.ts';
import type { Transcript } from './stage.ts';
import { stories } from './stories.ts';
import { statesIn } from './story.ts';
import type { Story } from './story.ts';

export interface Judged {
  /** Failures by rule, each of the shortest story that breaks it. */
  readonly failures: ReadonlyMap<RuleId, Failure>;
  /** Rules that were kept at a step where there was something to do. */
  readonly proven: ReadonlySet<RuleId>;
}

interface Found extends Fault {
  /** Steps that had been played, and the cluster's time then. */
  readonly count: number;
  readonly at: number;
}

const SHARED = 'what your calls of runInformer share: the same story went well '
  + 'while it was the first and only one';

export function judgeAnswers(run: Run): Judged {
  const { at, texts } = answersIn(run);
  return judgeTexts(texts, at);
}

export function judgeTexts(texts: readonly string[], at: number): Judged {
  const proven = new Set<RuleId>();
  const found = stories().map((story, i) =>
    faultsIn(story, transcriptIn(texts[i]), proven));
  const [alone = [], beside = []] = found;
  const isShared = alone.length === 0 && beside.length > 0;
  const order = isShared ? [1] : [...found.keys()].slice(2).concat(0, 1);
  const failures = new Map<RuleId, Failure>();
  for (const asked of order) {
    for (const fault of found[asked]!) {
      if (failures.has(fault.rule)) continue;
      const words = storyWords(stories()[asked]!, fault.count);
      failures.set(fault.rule, {
        expected: `${fault.expected} (${words})`, happened: fault.happened,
        look: isShared ? SHARED : fault.look, at, entries: [], asked,
        step: { call: fault.call, at: fault.at },
      });
    }
  }
  // Requests of an informer that keeps nothing are right to no end.
  const hasKept = proven.has('cache-equals-store');
  return { failures, proven: hasKept ? proven : new Set() };
}

function faultsIn(
  story: Story, { at: begunAt, deeds: all }: Transcript, proven: Set<RuleId>,
): Found[] {
  const states = new Map(statesIn(story).map((each) => [each.version, each]));
  const found: Found[] = [];
  let at = begunAt;
  for (const [count, duty] of dutiesOf(story).entries()) {
    const deeds = all[count] ?? [];
    const scene = { duty, deeds, states };
    // Stages note one `holds` in each of their milliseconds.
    at += deeds.filter(([what]) => what === 'holds').length;
    const faults = faultsAt(scene);
    found.push(...faults.map((fault) => ({ ...fault, count, at: at - 0.5 })));
    if (faults.some(({ endsStory }) => endsStory)) break;
    for (const rule of rulesAt(scene)) proven.add(rule);
    // Informers may list here, and the story has no answer to that.
    if (duty.request === 'either' && deeds.some(([what]) => what === 'list')) {
      break;
    }
  }
  return found;
}

function faultsAt(scene: Scene): Fault[] {
  const { deeds } = scene;
  if (!deeds.some(([what]) => what === 'holds') && deeds.length < 2) {
    return [NO_ANSWER];
  }
  const thrown = thrownFault(scene);
  if (thrown !== undefined) return [thrown];
  const kept = cacheFault(scene) ?? noticeFault(scene);
  // Stages stop noting after so many calls, and may have missed the request.
  if (kept !== undefined && !deeds.some(([what]) => what === 'holds')) {
    return [kept];
  }
  return [kept ?? syncFault(scene), requestFault(scene), waitFault(scene)]
    .filter((fault) => fault !== undefined);
}

const NO_ANSWER: Fault = {
  rule: 'cache-equals-store', endsStory: true, call: '',
  expected: 'an informer that can be followed through the story',
  happened: 'there is no account of what it did there',
  look: 'what keeps it from waiting for the server',
};

/** Lists the rules that ask for something at a step. */
function rulesAt({ duty }: Scene): RuleId[] {
  const rules: RuleId[] = [];
  if (duty.notices.length > 0) rules.push('cache-equals-store', 'reports-once');
  if (duty.isFirstList) rules.push('says-when-synced');
  if (duty.backsOff) rules.push('waits-after-failure');
  if (duty.step !== undefined && duty.request !== undefined) {
    rules.push(requestRule(duty));
  }
  return rules;
}

/** Reads a transcript, which comes out of the learner's realm and may be any
 *  text. */
function transcriptIn(text = ''): Transcript {
  try {
    const { at, deeds } = JSON.parse(text) as Transcript;
    const isDeed = (deed: unknown): boolean => Array.isArray(deed)
      && deed.length > 0 && deed.every((word) => typeof word === 'string');
    if (Number.isFinite(at) && deeds.every((each) => each.every(isDeed))) {
      return { at, deeds };
    }
  } catch {
    // Texts of any other form are no account of anything.
  }
  return { at: 0, deeds: [] };
}
