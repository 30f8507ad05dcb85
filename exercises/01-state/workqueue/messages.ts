// Writes the failure message for a difference between the learner's queue and
// the model, and names the basic queue rule that was broken.

import type { Key, Millis } from '#engine';
import type { Failure } from '#kit';
import type { Call, Divergence, Due, Played } from './model.ts';

type BasicRule =
  'no-wish-lost' | 'one-hand-per-key' | 'repeats-merge' | 'keeps-order';

export type RuleId = BasicRule | 'comes-when-due' | 'failures-slow-down';

/** The beginnings of the lines that the harness logs when it withholds a key
 *  from a worker, keyed by the ID of the check that fails. */
export const VIOLATIONS = {
  'no-wish-lost': 'a worker got what is no key',
  'one-hand-per-key': 'a second worker got',
  'repeats-merge': 'workers got again and again',
  'comes-when-due': 'workers got without any wait',
} as const;

interface Explanation extends Pick<Failure, 'expected' | 'happened' | 'look'> {
  readonly rule: BasicRule;
}

/** A message shows at most this many of a script's last steps. */
const PARTS_MAX = 14;
const CALLS_MAX = 6;

export function explain(divergence: Divergence): Explanation {
  const { expected, ...rest } = symptomOf(divergence);
  const script = describeSteps(divergence.played);
  return { ...rest, expected: `${expected} (after ${script})` };
}

function symptomOf(divergence: Divergence): Explanation {
  const { wanted, got, held, trouble, dues, at } = divergence;
  if (trouble !== undefined || got.includes(null)) {
    return {
      rule: 'no-wish-lost', expected: 'a queue that goes on',
      happened: trouble ?? 'a worker got what is no key',
      look: 'what your queue does at the last of these steps',
    };
  }
  const keys = got as readonly Key[];
  const twice = keys.find((key, i) => held.has(key) || keys.indexOf(key) < i);
  if (twice !== undefined) {
    return {
      rule: 'one-hand-per-key', expected: `${twice} in one hand until done`,
      happened: `a second worker got ${twice}`,
      look: 'when a key counts as in a hand, and what an add does meanwhile',
    };
  }
  const extra = keys.find((key) => !wanted.handed.includes(key));
  const missing = wanted.handed.find((key) => !keys.includes(key));
  if (extra !== undefined && !wanted.line.includes(extra)) {
    return {
      rule: 'repeats-merge',
      expected: `no worker to get ${extra}${notYet(dues.get(extra), at)}`,
      happened: `a worker got ${extra}`,
      look: 'how often a key can stand in the line, and when its wish is over',
    };
  }
  return extra === undefined ? {
    rule: 'no-wish-lost',
    expected: `a worker to get ${missing}${justNow(dues.get(missing!), at)}`,
    happened: 'the worker still waits',
    look: `where the last add of ${missing} is noted, and who hands it out`,
  } : {
    rule: 'keeps-order', expected: `${missing} before ${extra}`,
    happened: `a worker got ${extra}`,
    look: 'where in the line a key goes, and from which end you take one',
  };
}

function notYet(due: Due | undefined, now: Millis): string {
  return due === undefined || due.at <= now ? ''
    : ` yet, as ${waitText(due)} has ${msText(due.at - now)} to go`;
}

function justNow(due: Due | undefined, now: Millis): string {
  return due?.at === now ? `, as ${waitText(due)} is over` : '';
}

function waitText({ ms, failures }: Due): string {
  return failures === undefined ? `its wait of ${msText(ms)}`
    : `the wait of ${msText(ms)} for its failure ${failures}`;
}

/** Formats steps for a failure message. Calls made at the same instant are
 *  joined with '+', and the keys that workers got appear after '→'. */
function describeSteps(played: readonly Played[]): string {
  const parts: string[] = [];
  let waited = 0;
  for (const [i, { step, got }] of played.entries()) {
    const isLast = i === played.length - 1;
    const gave = got.length === 0 || isLast ? '' : ` → ${got.join(' ')}`;
    if ('wait' in step) {
      waited += step.wait;
      if (gave === '' && !isLast) continue;
    } else if ('calls' in step && step.calls.length === 0) continue;
    if (waited > 0) {
      parts.push(`${msText(waited)} pass${'wait' in step ? gave : ''}`);
    }
    waited = 0;
    if ('calls' in step) parts.push(callsText(step.calls) + gave);
    if ('elsewhere' in step) {
      parts.push(`on another queue ${callsText(step.elsewhere)}`);
    }
  }
  return (parts.length > PARTS_MAX ? ['…', ...parts.slice(-PARTS_MAX)] : parts)
    .join(', ');
}

function callsText(calls: readonly Call[]): string {
  const runs: [text: string, count: number][] = [];
  for (const [name, ...given] of calls) {
    const text = `${name}(${given.join(', ')})`;
    const last = runs.at(-1);
    if (last?.[0] === text) last[1] += 1;
    else runs.push([text, 1]);
  }
  const texts = runs.map(([text, count]) =>
    (count === 1 ? text : `${count} × ${text}`));
  return (texts.length > CALLS_MAX ? [texts[0], '…', texts.at(-1)] : texts)
    .join(' + ');
}

function msText(ms: Millis): string {
  return ms < 1_000 ? `${ms} ms` : `${ms / 1_000} s`;
}
