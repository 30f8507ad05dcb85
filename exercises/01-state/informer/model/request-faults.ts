// Compares an informer's requests and back-offs after one step with the model.

import type { Action } from '../driver.ts';
import type { Expectation, Fault, PlayedStep, RuleId } from '../model.ts';

const REQUESTS: readonly string[] = ['list', 'watch'];
const ENDS: readonly string[] = ['throws', 'returns', 'leaves', 'idles'];

/** The rule that determines which request must follow a step. */
export function requestRule({ step, request }: Expectation): RuleId {
  if (step === undefined || step.is === 'list') {
    return 'starts-where-list-ended';
  }
  return request === 'list' ? 'relists-when-expired' : 'resumes-from-last';
}

/** Finds an error that the informer threw while processing a list or an event.
 *  That error explains any other fault at this step. */
export function thrownFault({ want, actions }: PlayedStep): Fault | undefined {
  const [, error] = actions.find(([what]) => what === 'throws') ?? [];
  if (error === undefined || want.backsOff) return undefined;
  return {
    rule: 'cache-equals-store', endsScript: true, call: '',
    expected: 'runInformer to go on', happened: `it throws ${error}`,
    look: 'the line of that error',
  };
}

export function requestFault({ want, actions }: PlayedStep): Fault | undefined {
  const { request, position } = want;
  const [first, second] = actions.filter(([what]) => REQUESTS.includes(what));
  const end = ENDS.map((word) => actions.find(([what]) => what === word))
    .find(Boolean);
  const isRight = first === undefined ? request === undefined
    : first[0] === 'list' ? request === 'list' || request === 'either'
      : (request === 'watch' || request === 'either') && first[1] === position;
  if (isRight && second === undefined && end === undefined) return undefined;
  const odd = isRight ? second ?? end! : first ?? end ?? ['idles'];
  const isOtherVersion = !isRight && odd[0] === 'watch'
    && request !== undefined && request !== 'list';
  return {
    rule: requestRule(want), endsScript: !isOtherVersion, call: odd[0],
    expected: request === undefined ? 'the watch to be read on'
      : request === 'list' ? 'a list' : `a watch after ${position}`,
    happened: (odd === second ? 'beside it ' : '') + describeAction(odd),
    look: odd === second ? 'how many requests are under way at once'
      : isOtherVersion ? versionLook(want) : stepLook(want),
  };
}

function describeAction([what, about]: Action): string {
  switch (what) {
    case 'list': return 'you list';
    case 'watch': return `you watch after ${about || "''"}`;
    case 'throws': return `runInformer throws ${about}`;
    case 'returns': return 'runInformer returns';
    case 'leaves': return 'you leave it';
    default: return 'you ask for nothing';
  }
}

function versionLook({ step, positionBy }: Expectation): string {
  if (step?.is === 'list') return 'the version of the list itself';
  return positionBy?.is === 'list'
    ? 'what is left of the list\'s version when no event has come'
    : `what an event of the type ${positionBy?.is} does to your version`;
}

function stepLook({ step, request }: Expectation): string {
  if (step === undefined) {
    return 'what runInformer does first, and what it has of its other calls';
  }
  if (step.is === 'list') return 'what follows a list';
  if (step.is === 'end') return 'what you do when a watch ends quietly';
  if (step.is === 'failed list') return 'what you do when a list fails';
  if (step.is !== 'failed watch') return `what follows an event ${step.is}`;
  return `what you do with ${
    step.way === 'event' ? 'an ERROR event' : 'a thrown error'} that ${
    request === 'list' ? 'is' : 'is not'} expired`;
}

/** Finds a back-off that is missing, not awaited or unnecessary. */
export function waitFault({ want, actions }: PlayedStep): Fault | undefined {
  const words = actions.map(([what]) => what);
  const count = words.filter((what) => what === 'backOff').length;
  const asks = words.findIndex((what) => REQUESTS.includes(what));
  const fault = (happened: string, look: string): Fault => ({
    rule: 'waits-after-failure', endsScript: false, call: 'backOff',
    expected: want.backsOff ? 'one back-off before the next request'
      : 'no back-off',
    happened, look,
  });
  if (!want.backsOff) {
    return count === 0 ? undefined : fault('you back off though nothing has '
      + 'failed', 'how old the cache gets while you wait');
  }
  if (count > 1) {
    return fault('you back off again', 'how many lines wait for one failure');
  }
  // Report nothing if the informer finished backing off before its next
  // request, or sent no request (which another rule reports).
  if (asks < 0 || words.slice(0, asks).includes('rested')) return undefined;
  return count === 0
    ? fault(`you ${words[asks]} at once`, 'each way in which a request fails')
    : fault(`you ${words[asks]} before it is over`, 'whether you await it');
}
