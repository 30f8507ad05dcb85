// The reference model of one Raft member: the state that each input must lead
// to, and the messages that the member must send. The learner's steps are
// compared with the model. A deviation is attributed to the property that it
// puts at risk.

import type { Input, MemberId, Message, Position, Role, Saved, Seat, State }
  from './contract.ts';
import type { Answer } from './driver.ts';
import { actionsText, savedText, stateText } from './messages.ts';

export interface Model extends Saved {
  readonly role: Role;
  /** The members that granted this candidate their vote, sorted. */
  readonly voters: readonly MemberId[];
}

export interface Send {
  readonly send: Message;
  readonly to: MemberId;
}

export interface Expectation {
  readonly after: Model;
  readonly sends: readonly Send[];
}

export function following({ term, vote }: Saved): Model {
  return { role: 'follower', term, vote, voters: [] };
}

export function isBehind(one: Position, other: Position): boolean {
  return (one.term - other.term || one.index - other.index) < 0;
}

export function expectationOf(
  before: Model, input: Input, seat: Seat,
): Expectation {
  const { id, members, last } = seat;
  const toAll = (after: Model, send: Message): Expectation => ({
    after, sends: members.filter((to) => to !== id).map((to) => ({ send, to })),
  });
  if (input.type === 'timeout') {
    const term = before.term + 1;
    return before.role === 'leader'
      ? toAll(before, { type: 'heartbeat', term: before.term })
      : toAll({ role: 'candidate', term, vote: id, voters: [id] },
        { type: 'vote', term, last });
  }
  const { from } = input;
  const now = input.term > before.term
    ? following({ term: input.term, vote: null }) : before;
  const { term } = now;
  const isCurrent = input.term === term;
  if (input.type === 'vote') {
    const isGranted = isCurrent && (now.vote ?? from) === from
      && !isBehind(input.last, last);
    return {
      after: isGranted ? { ...now, vote: from } : now,
      sends: [{ send: { type: 'voteReply', term, isGranted }, to: from }],
    };
  }
  if (input.type === 'heartbeat') {
    return isCurrent ? { after: following(now), sends: [] }
      : { after: now, sends: [{ send: { type: 'outdated', term }, to: from }] };
  }
  const counts = input.type === 'voteReply' && input.isGranted && isCurrent
    && now.role === 'candidate';
  if (!counts) return { after: now, sends: [] };
  const voters = [...new Set([...now.voters, from])].sort();
  return voters.length <= members.length / 2
    ? { after: { ...now, voters }, sends: [] }
    : toAll({ ...now, role: 'leader', voters: [] },
      { type: 'heartbeat', term });
}

export type RuleId =
  | 'majority-elects' | 'saved-before-sent' | 'terms-never-go-back'
  | 'later-term-deposes' | 'one-vote-a-term' | 'leader-has-the-log'
  | 'one-leader-a-term';

export interface Fault {
  readonly rule: RuleId;
  readonly expected: string;
  readonly happened: string;
  /** True if a safety property itself was violated, and not just a rule that
   *  protects it. */
  readonly isUnsafe?: boolean;
}

export interface CheckedStep {
  readonly seat: Seat;
  readonly before: Model;
  readonly input: Input;
  readonly required: Expectation;
  readonly answer: Answer;
}

function isAt(one: State, other: State): boolean {
  return one.role === other.role && one.term === other.term;
}

export function startFault(
  { id }: Seat, saved: Saved, answer: Answer,
): Fault | undefined {
  if (isAt(answer, following(saved))) return undefined;
  return {
    rule: answer.term < saved.term ? 'terms-never-go-back'
      : answer.role === 'leader' ? 'one-leader-a-term' : 'majority-elects',
    expected: `${id} to start as a follower in term ${saved.term}`,
    happened: `it is ${stateText(answer)}`,
  };
}

export function stepFault(step: CheckedStep): Fault | undefined {
  return stateFault(step) ?? sendFault(step) ?? diskFault(step);
}

function stateFault(step: CheckedStep): Fault | undefined {
  const { seat, before, required: { after }, answer } = step;
  if (isAt(answer, after)) return undefined;
  const stays = isAt(after, before);
  const votes = after.role === 'candidate' && answer.role === 'leader'
    ? `, with ${after.voters.length} of ${seat.members.length} votes` : '';
  return {
    rule: stateRule(step),
    expected: `${seat.id} to ${stays ? 'stay' : 'become'} ${
      stateText(after)}${votes}`,
    happened: `it is ${stateText(answer)}`,
  };
}

function stateRule({ before, input, required, answer }: CheckedStep): RuleId {
  if (answer.term < before.term) return 'terms-never-go-back';
  if (input.type === 'timeout') return 'majority-elects';
  if (input.term > before.term) return 'later-term-deposes';
  if (input.term < before.term) return 'terms-never-go-back';
  const isRival = answer.role === 'leader' && required.after.role !== 'leader';
  return isRival || input.type === 'heartbeat'
    ? 'one-leader-a-term' : 'majority-elects';
}

function sendFault(step: CheckedStep): Fault | undefined {
  const { seat, required: { after, sends: due }, answer } = step;
  const sent = answer.actions.filter((action) => 'send' in action);
  const lacks = (all: readonly Send[], one: Send): boolean =>
    all.every((each) => !isSame(each, one));
  const extra = sent.find((each) => lacks(due, each) && !(
    after.role === 'leader' && each.send.type === 'heartbeat'
    && each.send.term === after.term));
  if (extra === undefined && !due.some((each) => lacks(sent, each))) {
    return undefined;
  }
  return {
    rule: sendRule(step, extra),
    expected: `a step in which ${seat.id} ${
      actionsText(due) || 'sends nothing'}`,
    happened: `it ${actionsText(sent) || 'sends nothing'}`,
  };
}

/** Compares two sends. Comparing JSON works only because driver.ts and
 *  `expectationOf` build a message's fields in the same order. */
function isSame(one: Send, other: Send): boolean {
  return one.to === other.to
    && JSON.stringify(one.send) === JSON.stringify(other.send);
}

function sendRule({ seat, before, input }: CheckedStep, extra?: Send): RuleId {
  const message = extra?.send;
  const isYes = message?.type === 'voteReply' && message.isGranted;
  if (input.type !== 'timeout' && input.term < before.term) {
    return isYes ? 'terms-never-go-back' : 'later-term-deposes';
  }
  if (message?.type === 'heartbeat') return 'one-leader-a-term';
  if (!isYes || input.type !== 'vote' || message.term !== input.term) {
    return 'majority-elects';
  }
  return isBehind(input.last, seat.last)
    ? 'leader-has-the-log' : 'one-vote-a-term';
}

/** Checks that a Raft member saves its term and vote before it sends anything,
 *  and by the end of the step. The disk is assumed to start out correct,
 *  because otherwise an earlier step would have failed. */
function diskFault(
  { seat: { id }, before, required: { after }, answer }: CheckedStep,
): Fault | undefined {
  let disk: Saved = before;
  const unsaved = (when: string): Fault | undefined => (
    disk.term === after.term && disk.vote === after.vote ? undefined : {
      rule: 'saved-before-sent',
      expected: `${savedText(after)} on the disk of ${id} ${when}`,
      happened: `it holds ${savedText(disk)}`,
    });
  for (const action of answer.actions) {
    const fault = 'save' in action ? takenBack(id, disk, action.save)
      : unsaved('before it sends');
    if (fault !== undefined) return fault;
    if ('save' in action) disk = action.save;
  }
  return unsaved('after this step');
}

function takenBack(id: string, disk: Saved, next: Saved): Fault | undefined {
  const keepsVote = disk.vote === null || disk.vote === next.vote;
  if (next.term > disk.term || (next.term === disk.term && keepsVote)) {
    return undefined;
  }
  return {
    rule: next.term < disk.term ? 'terms-never-go-back' : 'one-vote-a-term',
    expected: `${id} to keep ${savedText(disk)}`,
    happened: `it saves ${savedText(next)}`,
  };
}
