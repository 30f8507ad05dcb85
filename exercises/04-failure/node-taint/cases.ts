// Test cases for `zoneRate` and the rate limiter. Each output is compared with
// model.ts. A wrong output fails the check for that kind of zone.

import type { Millis } from '#engine';
import { cases, seconds } from '#kit';
import type { CaseFault } from '#kit';
import type { Learner, PerSecond, ZoneCount } from './contract.ts';
import { inputs } from './inputs.ts';
import type { Input, ZoneInput } from './inputs.ts';
import { expectationFor, MANY, RATE } from './model.ts';
import type { Mode } from './model.ts';

const RULE: Readonly<Record<Mode, string>> = {
  usual: 'one-per-ten-seconds', slow: 'holds-back', hold: 'holds-back',
  dark: 'all-dark-no-taint',
};
const LOOK: Readonly<Record<Exclude<Mode, 'usual'>, string>> = {
  hold: 'how many nodes, and which share of a zone, make you hold back',
  slow: 'what a large zone gets',
  dark: 'whether anybody anywhere can be seen',
};

export const suite = cases<Learner, Input>({
  inputs,
  run: (learner, input) => ('rate' in input ? pauseAt(learner, input.rate)
    : learner.zoneRate(input.zone, input.allDark)),
  check(input, output, { broken, proven }) {
    const { mode, value, tolerance } = expectationFor(input);
    const rule = RULE[mode];
    if (Math.abs(Number(output) - value) <= tolerance) {
      // A correct result earns credit only for 'holds-back' (slowing down in a
      // disrupted zone). The other checks need a run in a simulated cluster.
      if (rule === 'holds-back') proven.add(rule);
      return undefined;
    }
    if (broken.has(rule)) return undefined;
    const message = 'rate' in input ? pauseFailure(input.rate, value, output)
      : rateFailure(input, mode, output);
    return { rule, ...message };
  },
});

const FIRST_MS: Millis = 1_000_000;
const LAST_MS: Millis = FIRST_MS + 250_000;
const ASK_MS: Millis = 500;

/** The time between two taints if a node is always waiting for the limiter. */
function pauseAt(learner: Learner, rate: PerSecond): Millis {
  const limiter = learner.createLimiter(() => rate);
  let first: Millis | undefined;
  for (let now = FIRST_MS; now <= LAST_MS; now += ASK_MS) {
    if (!limiter.mayTaint('a', now)) continue;
    if (first !== undefined) return now - first;
    first = now;
  }
  return Infinity;
}

type Message = Omit<CaseFault, 'rule'>;

function pauseFailure(rate: PerSecond, ms: Millis, output: string): Message {
  const time = Number(output);
  return {
    expected: `${seconds(ms)} from one node to the next at a rate of ${
      rate}`,
    happened: Number.isFinite(time)
      ? `your limiter lets the next one through after ${seconds(time)}`
      : 'your limiter lets no second one through',
    look: 'what mayTaint does with the rate',
  };
}

function rateFailure(
  { zone: { ready, notReady }, allDark }: ZoneInput, mode: Mode, output: string,
): Message {
  const all = ready + notReady;
  const zone = allDark ? `a zone of ${all}, where no node anywhere is ready`
    : `a zone with ${notReady} of ${all} nodes not ready`;
  return {
    expected: `a rate of ${RATE[mode]} for ${zone}`,
    happened: `your zoneRate says ${output}`,
    look: mode === 'usual' ? whyNotUsual({ ready, notReady }, output)
      : LOOK[mode],
  };
}

/** Returns a debugging hint for a zone in which the learner's `zoneRate` should
 *  have returned the normal rate of 0.1 nodes per second. */
function whyNotUsual({ ready, notReady }: ZoneCount, output: string): string {
  if (output !== String(RATE.hold) && output !== String(RATE.slow)) {
    return 'how many nodes a second one in 10 s is';
  }
  if (ready === 0) return 'what you do where a zone has no ready node left';
  return notReady <= MANY ? 'how many nodes at least make you hold back'
    : 'which share of a zone makes you hold back';
}
