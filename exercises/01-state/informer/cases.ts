// Test cases for `runInformer`: each script is played to it, and the transcript
// of its calls is compared with the model. Each check reports the shortest
// script that fails it.

import { cases, runInLockstep, withinCase } from '#kit';
import type { CaseFault, FailedCase } from '#kit';
import type { Learner } from './contract.ts';
import { Stage, TRANSCRIPT_MAX } from './driver.ts';
import type { Transcript } from './driver.ts';
import { statesIn, stories, storyWords } from './inputs.ts';
import type { Story } from './inputs.ts';
import { dutiesOf } from './model.ts';
import type { Fault, RuleId, Scene } from './model.ts';
import { cacheFault, noticeFault, syncFault } from './model/cache-faults.ts';
import { requestFault, requestRule, thrownFault, waitFault }
  from './model/request-faults.ts';

export const suite = cases<Learner, Story, CaseFault<RuleId>>({
  inputs: stories,
  async runAll(learner, ctx) {
    const drivers = stories().map((story) => new Stage(story));
    await runInLockstep(drivers.map((driver, i) => ({
      begin: (now) => withinCase(i, () => driver.begin(learner, now)),
      advance: () => driver.advance(),
    })), ctx);
    return drivers.map((driver) => driver.transcript(TRANSCRIPT_MAX));
  },
  outputLimit: TRANSCRIPT_MAX,
  check: (story, output, { proven }) =>
    faultsIn(story, transcriptIn(output), proven),
  review(failed, { proven }) {
    // Correct requests earn nothing if the informer caches nothing.
    if (!proven.has('cache-equals-store')) proven.clear();
    return inReportingOrder(failed);
  },
});

type Failed = FailedCase<Story, CaseFault<RuleId>>;

const SHARED = 'what your calls of runInformer share: the same story went well '
  + 'while it was the first and only one';

/** Cases 0 and 1 are the same long script, so they are reported last. If only
 *  the repeat fails, shared state explains every other failure too. */
function inReportingOrder(failed: readonly Failed[]): Failed[] {
  const repeated = failed.filter(({ index }) => index < 2);
  if (repeated[0]?.index === 1) {
    return repeated.map((each) =>
      ({ ...each, fault: { ...each.fault, look: SHARED } }));
  }
  return [...failed.slice(repeated.length), ...repeated];
}

function faultsIn(
  story: Story, { at: begunAt, deeds: all }: Transcript, proven: Set<RuleId>,
): CaseFault<RuleId>[] {
  const states = new Map(statesIn(story).map((each) => [each.version, each]));
  const found: CaseFault<RuleId>[] = [];
  let at = begunAt;
  for (const [count, duty] of dutiesOf(story).entries()) {
    const deeds = all[count] ?? [];
    const scene = { duty, deeds, states };
    // Stages note one `holds` in each of their milliseconds.
    at += deeds.filter(([what]) => what === 'holds').length;
    const faults = faultsAt(scene);
    for (const { rule, expected, happened, look, call } of faults) {
      found.push({
        rule, expected: `${expected} (${storyWords(story, count)})`, happened,
        look, step: { call, at: at - 0.5 },
      });
    }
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
function transcriptIn(text: string): Transcript {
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
