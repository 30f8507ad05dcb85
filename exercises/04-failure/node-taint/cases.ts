// Test cases for `zoneRate`, the rate limiter and `withTaints`. A wrong output
// fails the check for the rule that it breaks.

import type { Millis, v1 } from '#engine';
import { cases, seconds } from '#kit';
import type { CaseFault } from '#kit';
import { isOurs } from './contract.ts';
import type { Learner, PerSecond, ZoneCount } from './contract.ts';
import { DATE, inputs, LONG_MS, STOP_MS, taintsOf } from './inputs.ts';
import type { Input, LimiterInput, TaintsInput, ZoneInput } from './inputs.ts';
import {
  expectationFor, MANY, RATE, RATE_TOLERANCE, WAIT_TOLERANCE_MS, waitFor,
} from './model.ts';

export const suite = cases<Learner, Input>({
  inputs,
  outputLimit: 600,
  run(learner, input) {
    if ('zone' in input) return learner.zoneRate(input.zone, input.allDark);
    if ('rate' in input) return measureWait(learner, input);
    // The learner's code gets a list that it may change, as it is not reused.
    return learner.withTaints([...input.before], input.keys, DATE)
      .map(datedText).join(' ');
  },
  check(input, output, { proven }) {
    if ('rate' in input) return waitFault(input, output);
    if ('keys' in input) return taintsFault(input, output);
    const fault = rateFault(input, output);
    // A correct result earns credit only for 'holds-back' (slowing down in a
    // disrupted zone). The other checks need a run in a simulated cluster.
    const { mode } = expectationFor(input);
    if (fault === undefined && (mode === 'slow' || mode === 'hold')) {
      proven.add('holds-back');
    }
    return fault;
  },
});

// ---- zoneRate ----

const LOOK = {
  hold: 'PartialDisruption: with at least three and at least 55% of its nodes '
    + 'unhealthy, a zone of up to 50 nodes stops tainting',
  slow: 'PartialDisruption: with at least 55% of its nodes unhealthy, a zone '
    + 'of more than 50 nodes slows to 0.01',
  dark: 'whether you test allDark before anything else',
} as const;

function rateFault(input: ZoneInput, output: string): CaseFault | undefined {
  const { mode, value } = expectationFor(input);
  if (Math.abs(Number(output) - value) <= RATE_TOLERANCE) return undefined;
  const { zone, allDark } = input;
  const all = zone.ready + zone.notReady;
  const when = allDark ? 'when no node in the cluster is ready'
    : `for a zone with ${zone.notReady} of ${all} nodes unhealthy`;
  const message = {
    expected: `zoneRate to return ${value} ${when}`,
    happened: `it returned ${output}`,
  };
  if (mode !== 'usual') {
    const rule = allDark ? 'all-dark-no-taint' : 'holds-back';
    return { rule, ...message, look: LOOK[mode] };
  }
  if (output === String(RATE.hold) || output === String(RATE.slow)) {
    return { rule: 'holds-back', ...message, look: whyNormal(zone) };
  }
  const look = 'the normal rate: one node every 10 s is 0.1 nodes per second';
  return { rule: 'one-per-ten-seconds', ...message, look };
}

/** Names the rule that gives this zone the normal rate. */
function whyNormal({ ready, notReady }: ZoneCount): string {
  if (ready === 0) {
    return 'FullDisruption: a zone with no ready node has the normal rate, as '
      + 'long as another zone has one';
  }
  return notReady <= MANY
    ? 'the minimum for PartialDisruption, which is three unhealthy nodes'
    : 'the threshold for PartialDisruption, which is 55% of the zone';
}

// ---- the limiter ----

const FIRST_MS: Millis = 1_000_000;
const ASK_MS: Millis = 500;

/** Sets up the input's history, and returns how long the next node waits. */
function measureWait(learner: Learner, input: LimiterInput): Millis {
  const { after, earlierRate = input.rate } = input;
  let rate: PerSecond = earlierRate;
  let now = input.startsAtZero ? 0 : FIRST_MS;
  const limiter = learner.createLimiter(() => rate);
  const wait = (zone: string): Millis => {
    const start = now;
    for (; now <= start + LONG_MS; now += ASK_MS) {
      if (limiter.mayTaint(zone, now)) return now - start;
    }
    return Infinity;
  };
  if (after !== 'nothing') wait(after === 'other-zone' ? 'b' : 'a');
  if (after === 'quiet') {
    now += LONG_MS;
    wait('a');
  }
  if (after === 'stop') {
    rate = 0;
    const end = now + STOP_MS;
    for (; now < end; now += ASK_MS) limiter.mayTaint('a', now);
  }
  rate = input.rate;
  return wait('a');
}

function waitFault(input: LimiterInput, output: string): CaseFault | undefined {
  const [least, most] = waitFor(input);
  const time = Number(output);
  if (time >= least - WAIT_TOLERANCE_MS && time <= most + WAIT_TOLERANCE_MS) {
    return undefined;
  }
  const { rate } = input;
  const [when, look] = describeLimiterCase(input);
  const what = rate === 0 ? 'to keep returning false'
    : `to return true ${afterText(least)}`;
  return {
    rule: rate === RATE.usual ? 'one-per-ten-seconds' : 'holds-back',
    expected: `mayTaint ${what} ${when}`,
    happened: Number.isFinite(time) ? `it returned true ${afterText(time)}`
      : `it still returned false after ${seconds(LONG_MS)}`,
    look: rate === 0 ? 'whether you return false whenever the rate is 0' : look,
  };
}

function afterText(ms: Millis): string {
  return ms === 0 ? 'immediately' : `after ${seconds(ms)}`;
}

function describeLimiterCase(
  { rate, after, earlierRate, startsAtZero }: LimiterInput,
): readonly [when: string, look: string] {
  const texts: Record<LimiterInput['after'], readonly [string, string]> = {
    'nothing': [`for a zone's first node, at a rate of ${rate}`,
      'how you treat a zone that has had no taint yet'],
    'taint': [`for a zone's second node, at a rate of ${rate}`,
      "whether you wait 1000 / rate milliseconds after the zone's last true"],
    'other-zone': ['for the first node in zone a, just after a taint in zone b',
      'whether each zone has its own limit'],
    'quiet': [`for the second node after a quiet period, at a rate of ${rate}`,
      'whether unused time adds up to more than one taint'],
    'rate-change': [
      `when the rate changes from ${earlierRate} to ${rate} just after a taint`,
      'whether you compute the interval from the current rate in every call'],
    'stop': [
      `when the rate returns to ${rate} after a taint and ${
        seconds(STOP_MS)} at a rate of 0`,
      "whether you still remember the zone's last true after its rate was 0"],
  };
  const [when, look] = texts[after];
  return startsAtZero
    ? [`${when}, if now starts at 0`,
      'how you tell a zone that has had no taint from one tainted at time 0']
    : [when, look];
}

// ---- withTaints ----

function taintText({ key, value, effect }: v1.Taint): string {
  return `${key}${value ? `=${value}` : ''}:${effect}`;
}

function datedText(taint: v1.Taint): string {
  return `${taintText(taint)}@${taint.timeAdded ?? ''}`;
}

function taintsFault(
  { before, keys }: TaintsInput, output: string,
): CaseFault | undefined {
  const got = output.split(' ').filter((text) => text !== '')
    .map((text) => text.split('@'));
  const wanted = [
    ...before.filter((taint) => !isOurs(taint)), ...taintsOf(keys, DATE),
  ];
  for (const taint of wanted) {
    const text = taintText(taint);
    const old = before.find((each) => taintText(each) === text);
    const dates = got.filter(([name]) => name === text).map(([, date]) => date);
    const fault = old === undefined ? newTaintFault(text, dates)
      : oldTaintFault(old, dates);
    if (fault !== undefined) return fault;
  }
  const [extra] = got.find(([name]) =>
    !wanted.some((taint) => taintText(taint) === name)) ?? [];
  if (extra === undefined) return undefined;
  const isNoExecute = extra.endsWith(':NoExecute');
  const field = isNoExecute ? 'noExecute' : 'noSchedule';
  const isReplaced = isNoExecute && keys.noExecute !== undefined;
  return {
    rule: isReplaced ? 'one-noexecute' : 'takes-back',
    expected: `withTaints to leave out ${extra} when keys.${field} is ${
      keys[field]}`,
    happened: 'the result contains that taint',
    look: 'whether you remove your own taints that keys does not ask for',
  };
}

type Dates = readonly (string | undefined)[];

function newTaintFault(text: string, dates: Dates): CaseFault | undefined {
  if (dates.length === 1 && dates[0] === DATE) return undefined;
  const isMisdated = dates.length === 1;
  return {
    rule: isMisdated || text.endsWith(':NoSchedule') ? 'noschedule-at-once'
      : 'one-noexecute',
    expected: `withTaints to add ${text}, with timeAdded ${DATE}`,
    happened: describeCopies(dates),
    look: isMisdated ? 'whether you set timeAdded to date on each new taint'
      : 'whether you add one taint for each key in keys',
  };
}

function oldTaintFault(old: v1.Taint, dates: Dates): CaseFault | undefined {
  if (dates.length === 1 && dates[0] === (old.timeAdded ?? '')) {
    return undefined;
  }
  const added = old.timeAdded === undefined ? ''
    : `, which was added at ${old.timeAdded}`;
  return {
    rule: 'takes-back',
    expected: `withTaints to keep the existing taint ${taintText(old)}${added}`,
    happened: describeCopies(dates),
    look: isOurs(old)
      ? 'whether you reuse a taint that the node already has and still needs'
      : 'whether you keep every taint for which isOurs is false, unchanged',
  };
}

function describeCopies(dates: Dates): string {
  if (dates.length === 0) return 'the result does not contain it';
  if (dates.length > 1) return `the result contains it ${dates.length} times`;
  return dates[0] ? `its timeAdded is ${dates[0]}` : 'it has no timeAdded';
}
