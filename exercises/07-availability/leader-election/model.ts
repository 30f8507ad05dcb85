// The reference model, a monitor that follows a candidate's transcript call by
// call. Each response allows only a few next calls, and any other call breaks a
// rule.

import type { Millis } from '#engine';
import type { Lease } from './contract.ts';
import type { Call } from './driver.ts';
import { FIELDS, Server, specOf, TIMEOUT_MS } from './driver/server.ts';
import type { Answer, Request, Spec } from './driver/server.ts';
import { formatSeconds, identityIn } from './inputs.ts';
import type { Script } from './inputs.ts';

export type RuleId = 'one-at-the-helm' | 'takes-over' | 'steps-down'
  | 'asks-before-acting' | 'own-clock' | 'swap-not-set' | 'stays-at-the-helm'
  | 'keeps-the-record';

export type Violation = readonly [
  rule: RuleId, expected: string, happened: string, look: string,
];

const LEASE_SECONDS = 15;

/** Checks the contents of a write. `basis` is the Lease that the write must
 *  build on. `dates` are the wall-clock times seen during this attempt, any of
 *  which is accepted as the current time. */
function writeFault(
  request: Request, basis: Lease, identity: string, dates: readonly string[],
): Violation | undefined {
  const { verb, on, odd } = request;
  const version = basis.metadata.resourceVersion as string | undefined;
  const [wanted, sent] = [
    describeWrite(version === undefined ? 'create' : 'update', version),
    describeWrite(verb, on),
  ];
  if (wanted !== sent) {
    return ['swap-not-set', wanted, `sent ${sent}`,
      'from which answer you make the write'];
  }
  if (odd !== undefined) {
    return ['keeps-the-record', `a write that leaves ${odd} as it is given`,
      'sent another value, or none', 'what you copy into the write'];
  }
  const spec = specOf(basis, request);
  const allowed = allowedIn(basis.spec, verb === 'create', identity, dates);
  const field = FIELDS.find((each) => !allowed[each].includes(spec[each]));
  if (field === undefined) return undefined;
  return ['keeps-the-record',
    `${field} ${describeValue(allowed[field].at(-1))}`,
    `wrote ${describeValue(spec[field])}`,
    'what a renewal keeps, and what a new holder sets'];
}

function allowedIn(
  spec: Spec, isNew: boolean, identity: string, dates: readonly string[],
): Record<typeof FIELDS[number], readonly unknown[]> {
  const isOwn = spec.holderIdentity === identity;
  const count = spec.leaseTransitions ?? 0;
  return {
    holderIdentity: [identity],
    leaseDurationSeconds: [LEASE_SECONDS],
    acquireTime: isOwn ? [spec.acquireTime] : dates,
    renewTime: dates,
    leaseTransitions: [isOwn || isNew ? count : count + 1],
  };
}

function describeWrite(verb: string, version: string | undefined): string {
  if (verb === 'create') return 'a create';
  return version === undefined ? 'an update without a version'
    : `an update on version ${version}`;
}

function describeValue(value: unknown): string {
  return value === undefined ? 'nothing' : JSON.stringify(value);
}

const DEADLINE_MS = 10_000;
/** How long past its 10 s renewal deadline a leader may keep working, because
 *  client-go starts that deadline only at the next attempt. */
const GRACE_MS = 2_000;
const RETRY_MS = 2_000;
const RETRY_MAX_MS = 4_400;
const RETURN_MS = 10_000;
/** The tolerance for rounding errors when checking the time of a candidate's
 *  calls. */
const SLACK_MS = 2;

/** What the candidate has to do next. */
type Next = { readonly since: Millis } & (
  | { readonly is: 'answer'; readonly to: Request; readonly answer: Answer;
    readonly isFast: boolean }
  /** The candidate must wait and then start a new attempt. `refusal` is the
   *  violation to report if the candidate writes right away. */
  | { readonly is: 'try'; readonly wait: readonly [Millis, Millis];
    readonly stored?: Lease | undefined; readonly refusal?: Violation }
  | { readonly is: 'read' }
  | { readonly is: 'write'; readonly basis: Lease; readonly why: string;
    readonly rule: RuleId; readonly isTakeover?: true }
  | { readonly is: 'start'; readonly stored: Lease }
);

export class Monitor {
  /** The election rules that the learner's candidate has demonstrated so far,
   *  by acting correctly when it had to act. */
  readonly proven = new Set<RuleId>();
  readonly #server: Server;
  readonly #identity: string;
  #phase: 'stands by' | 'leads' | 'has stopped' | 'has returned' = 'stands by';
  #next: Next = { is: 'try', since: 0, wait: [0, 0] };
  #seen = { record: '', at: 0 };
  #dates: string[] = [];
  /** When the candidate sent its last successful Lease write. Its renewal
   *  deadline counts from this time. */
  #renewedAt: Millis = 0;
  #stoppedAt: Millis = 0;
  /** Until this time, the leader may step down before its renewal deadline, for
   *  example because it saw another holder in the Lease. */
  #mayStopUntil: Millis = -1;

  constructor(script: Script) {
    this.#server = new Server(script);
    this.#identity = identityIn(script);
  }

  /** Finds something that the candidate should have done before `now` but has
   *  not, such as renewing or stepping down. Returns the missed deadline and
   *  the violation. */
  overdue(now: Millis): readonly [Millis, Violation] | undefined {
    return [this.#dueNext(), this.#dueStop(), this.#dueReturn()]
      .filter((due) => due !== undefined).toSorted(([a], [b]) => a - b)
      .find(([at]) => now > at + SLACK_MS);
  }

  /** Checks the candidate's next recorded call against the election rules.
   *  `then` is the call after it, which shows what the candidate chose where
   *  several behaviors are allowed. */
  follow(call: Call, then: Call | undefined): Violation | undefined {
    const [, at, what, error] = call;
    if (typeof what === 'object') return this.#sends(at, what);
    if (what === 'hears') this.#hears(at, then?.[1] === at ? then[2] : 'over');
    if (what === 'start') return this.#starts(at);
    if (what === 'stop') return this.#stops(at);
    if (what === 'spins') {
      return ['takes-over', 'a candidate that waits between its tries',
        'woke thousands of times', 'each wait that may be 0 ms or less'];
    }
    if (what !== 'returns' && what !== 'throws') return undefined;
    if (what === 'returns' && this.#phase === 'has stopped') {
      this.#phase = 'has returned';
      return undefined;
    }
    return [this.#phase === 'stands by' ? 'takes-over' : 'steps-down',
      'lead to return after work.stop(), and to end in no other way',
      what === 'returns' ? 'returned' : `threw ${error}`,
      'each way out of your function'];
  }

  get #timeIsUp(): Millis {
    return this.#phase === 'leads' ? this.#renewedAt + DEADLINE_MS : Infinity;
  }

  get #paceRule(): RuleId {
    return this.#phase === 'leads' ? 'stays-at-the-helm' : 'takes-over';
  }

  #dueNext(): readonly [Millis, Violation] | undefined {
    const next = this.#next;
    if (next.is === 'answer' || this.#phase.startsWith('has')) return undefined;
    const at = next.is === 'try'
      ? this.#server.thawed(next.since + next.wait[1]) : next.since;
    if (at + SLACK_MS >= this.#timeIsUp) return undefined;
    if (next.is === 'start') {
      return [at, ['takes-over', 'work.start() once the write has succeeded',
        'did not start', 'what follows a try that has succeeded']];
    }
    if (next.is === 'write') {
      return [at, [next.rule, `a write at once, as ${next.why}`, 'sent none',
        'when you may have the Lease']];
    }
    return [at, [this.#paceRule, describeNext(next), 'sent nothing',
      'how long you wait, and what ends your loop']];
  }

  #dueStop(): readonly [Millis, Violation] | undefined {
    if (this.#phase !== 'leads') return undefined;
    const last = this.#timeIsUp + GRACE_MS;
    const at = this.#server.thawed(last);
    return [at, this.#tooLate(at > last, 'worked on')];
  }

  #dueReturn(): readonly [Millis, Violation] | undefined {
    if (this.#phase !== 'has stopped') return undefined;
    return [this.#server.thawed(this.#stoppedAt + RETURN_MS), ['steps-down',
      'lead to return within 10 s of work.stop()', 'had not returned',
      'what your function still waits for']];
  }

  #tooLate(hasThawed: boolean, happened: string): Violation {
    const since = `your last good write was sent at ${
      formatSeconds(this.#renewedAt)}`;
    return hasThawed
      ? ['asks-before-acting', `work.stop() first at the thaw, as ${since}`,
        happened, 'whether you look at the clock after each wait']
      : ['steps-down', `work.stop() within 12 s, as ${since}`, happened,
        'from when you count, and what you wait for meanwhile'];
  }

  #starts(at: Millis): Violation | undefined {
    const next = this.#next;
    if (next.is !== 'start') {
      const isLate = this.#phase === 'stands by' && next.is === 'try'
        && next.stored !== undefined;
      return isLate
        ? ['asks-before-acting', 'no start on a write that was sent at '
          + formatSeconds(this.#renewedAt), 'called work.start()',
        'how old an answer may be after a freeze']
        : ['one-at-the-helm', 'work.start() once, after a write has succeeded',
          'called it', 'what you take for a success'];
    }
    this.#phase = 'leads';
    this.#endTry(at, { stored: next.stored });
    return undefined;
  }

  #stops(at: Millis): Violation | undefined {
    if (this.#phase !== 'leads') {
      return ['steps-down', 'work.stop() once, after work.start()', 'called it',
        'which of your timers and loops can come to it'];
    }
    // Give credit for stepping down after failed renewals, even if it is too
    // early. That is reported separately below.
    if (at > this.#renewedAt + TIMEOUT_MS) {
      this.proven.add(at > this.#timeIsUp + GRACE_MS
        ? 'asks-before-acting' : 'steps-down');
    }
    if (at < this.#timeIsUp - SLACK_MS && at > this.#mayStopUntil) {
      return ['stays-at-the-helm',
        `work until ${formatSeconds(this.#timeIsUp)}, `
          + '10 s after your last good write was sent', 'called work.stop()',
        'what makes you give up, and from when you count'];
    }
    this.#phase = 'has stopped';
    this.#stoppedAt = at;
    return undefined;
  }

  #sends(at: Millis, request: Request): Violation | undefined {
    const next = this.#next;
    const did = `sent a ${request.verb === 'get' ? 'read' : 'write'}`;
    if (this.#phase.startsWith('has')) {
      return ['steps-down', 'no request after work.stop()', did,
        'which of your loops and tries goes on'];
    }
    if (at > this.#timeIsUp + GRACE_MS + SLACK_MS) {
      return this.#tooLate(true, did);
    }
    if (next.is === 'try') this.#dates = [];
    this.#dates.push(this.#server.dateAt(at));
    const fault = this.#turnFault(at, request, did)
      ?? this.#requestFault(at, request);
    if (fault !== undefined) return fault;
    if (next.is === 'write') this.proven.add(next.rule);
    if ('isTakeover' in next) this.proven.add('one-at-the-helm');
    this.#next = {
      is: 'answer', since: at, to: request,
      answer: this.#server.serve(at, request),
      isFast: next.is === 'try' && request.verb !== 'get',
    };
    return undefined;
  }

  /** Checks that the candidate may send this Lease read or write at this point
   *  of its election loop. */
  #turnFault(at: Millis, request: Request, did: string): Violation | undefined {
    const next = this.#next;
    const isRead = request.verb === 'get';
    if (next.is === 'answer' || next.is === 'start') {
      return [this.#paceRule, next.is === 'answer' ? 'one request at a time'
        : 'work.start() once the write has succeeded', did, 'what you await'];
    }
    if (next.is === 'write') {
      return isRead ? [next.rule, `a write, as ${next.why}`, did,
        'when you may have the Lease']
        : writeFault(request, next.basis, this.#identity, this.#dates);
    }
    const unread: Violation = ['swap-not-set', 'a read first', did,
      'how a try begins, and which Lease you hand to its write'];
    if (next.is === 'read') return isRead ? undefined : unread;
    const waited = at - next.since;
    if (!isRead && waited === 0 && next.refusal) return next.refusal;
    const basis = this.#phase === 'leads' ? next.stored : undefined;
    if (!isRead && basis === undefined) return unread;
    if (waited < next.wait[0] - SLACK_MS) {
      return [this.#paceRule, describeNext(next),
        `${did} after ${formatSeconds(waited)}`, 'how long you wait'];
    }
    return isRead ? undefined
      : writeFault(request, basis!, this.#identity, this.#dates);
  }

  #requestFault(at: Millis, request: Request): Violation | undefined {
    const { ms = TIMEOUT_MS, odd } = request;
    if (odd !== undefined) {
      return ['takes-over', 'a read of the key that you were given',
        'read another', 'what you hand to get'];
    }
    if (ms === TIMEOUT_MS
      || (ms < TIMEOUT_MS && at + ms >= this.#timeIsUp - SLACK_MS)) {
      return undefined;
    }
    return ['stays-at-the-helm', 'a time-out of 5 s',
      `gave a request ${formatSeconds(ms)}`, 'the timeoutMs of each request'];
  }

  #hears(at: Millis, then: Call[2]): void {
    const next = this.#next;
    if (next.is !== 'answer' || this.#phase.startsWith('has')) return;
    const { to, answer: { lease, reason }, since, isFast } = next;
    this.#dates.push(this.#server.dateAt(at));
    if (to.verb !== 'get' && lease !== undefined) {
      this.#wrote(at, since, lease, then);
    } else if (lease !== undefined) this.#read(at, lease, then);
    else if (reason === 'NotFound') {
      this.#next = {
        is: 'write', since: at, basis: this.#server.blank,
        why: 'there is no Lease', rule: this.#paceRule,
      };
    } else if (isFast) this.#next = { is: 'read', since: at };
    else this.#endTry(at);
  }

  #wrote(at: Millis, sentAt: Millis, stored: Lease, then: Call[2]): void {
    // If a successful renewal is answered only after the previous renewal
    // deadline, the leader may either step down or continue.
    this.#mayStopUntil = at >= this.#timeIsUp - SLACK_MS ? at : -1;
    this.#renewedAt = sentAt;
    this.#seen = { record: '', at };
    this.proven.add('swap-not-set').add('keeps-the-record');
    const age = at - sentAt;
    const starts = this.#phase === 'stands by' && (age < DEADLINE_MS
      || (age <= DEADLINE_MS + GRACE_MS && then === 'start'));
    if (starts) this.#next = { is: 'start', since: at, stored };
    else this.#endTry(at, { stored });
  }

  #read(at: Millis, basis: Lease, then: Call[2]): void {
    const { spec } = basis;
    const { holderIdentity: holder = '', leaseDurationSeconds = 0 } = spec;
    const record = JSON.stringify(FIELDS.map((field) => spec[field]));
    if (record !== this.#seen.record) this.#seen = { record, at };
    const write = { is: 'write', since: at, basis } as const;
    if (holder === '' || holder === this.#identity) {
      const why = holder === '' ? 'nobody holds it' : 'it has your name';
      this.#next = { ...write, why, rule: this.#paceRule };
      return;
    }
    this.#mayStopUntil = Infinity;
    const duration = leaseDurationSeconds * 1_000;
    const over = at - this.#seen.at - duration;
    const why = `you first saw this state of ${holder}'s Lease at ${
      formatSeconds(this.#seen.at)}`;
    const writes = typeof then === 'object' && then.verb !== 'get';
    if (over > SLACK_MS || (over >= -SLACK_MS && writes)) {
      this.#next = { ...write, why, rule: 'takes-over', isTakeover: true };
      return;
    }
    this.#endTry(at, {
      refusal: ['one-at-the-helm', `no write before ${
        formatSeconds(this.#seen.at + duration)}, as ${why}`, 'sent one',
      'what counts as a change, and from when you count'],
    });
  }

  #endTry(
    since: Millis, more: { stored?: Lease; refusal?: Violation } = {},
  ): void {
    const most = this.#phase === 'leads' ? RETRY_MS : RETRY_MAX_MS;
    this.#next = { is: 'try', since, wait: [RETRY_MS, most], ...more };
  }
}

function describeNext(next: Next): string {
  if (next.is !== 'try') return 'a read at once, as the write has failed';
  const [least, most] = next.wait;
  if (most === 0) return 'a try at once';
  return `the next try ${least === most ? '' : `${least / 1_000} to `}${
    formatSeconds(most)} after the last has ended at ${
    formatSeconds(next.since)}`;
}
