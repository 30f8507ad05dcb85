// Builds scenarios with a single injected fault. Each is the exercise's normal
// scenario, except that one request from the learner's component fails. The
// first and the last request of each type are targeted, because the first sees
// an empty cluster and the last sees a settled one.

import type { JournalEntry } from '@clusterwright/engine';
import type { World } from '@clusterwright/grader';
import type { UserActions } from '../../grader/kit/generated-scenarios.ts';
import { parseDuration } from '../../grader/scenario/index.ts';
import { secondsOf } from './shrink-scenario.ts';

/** The times (ms) at which a component made its requests, by method name such
 *  as 'pods.create'. */
export type CallTimes = ReadonlyMap<string, readonly number[]>;

const BINDS = new Map([['binding', 'bind'], ['eviction', 'evict']]);

export function callsOf(
  entries: Iterable<JournalEntry>, actor: string,
): CallTimes {
  const calls = new Map<string, number[]>();
  for (const entry of entries) {
    if (!('actor' in entry) || entry.actor !== actor || entry.at < 0) continue;
    const method = methodOf(entry);
    if (method === undefined || !('sentAt' in entry)) continue;
    calls.set(method, [...calls.get(method) ?? [], entry.sentAt / 1000]);
  }
  return calls;
}

function methodOf(entry: JournalEntry): string | undefined {
  if (entry.kind === 'cri') return `cri.${entry.op}`;
  if (entry.kind !== 'request' || entry.request.verb === 'watch') return;
  const { resource, subresource, verb } = entry.request;
  if (subresource === undefined) return `${resource}.${verb}`;
  const short = BINDS.get(subresource);
  return short === undefined ? `${resource}/${subresource}.${verb}`
    : `${resource}.${short}`;
}

/** The faults that can be injected into a request. The container runtime is
 *  local to the kubelet, so its calls are never lost and can only be
 *  refused. */
const MISHAPS = [
  'lose request of METHOD of SLOT once', 'lose reply of METHOD of SLOT once',
  'refuse METHOD of SLOT with 409 once', 'refuse METHOD of SLOT with 500 once',
  'slow METHOD of SLOT by 10s before the write once',
];

/** Returns one scenario per fault and injection time. `calls` must come from a
 *  run of the exercise's normal scenario. */
export function mishapWorlds(
  { fixture, usual, rest }: UserActions, slot: string, calls: CallTimes,
): readonly World[] {
  const run = `${secondsOf(usual.run) + rest}s`;
  const worldWith = (at: number, step: string): World => ({
    ...usual, fixture, run, outcome: 'at-end',
    steps: withStep(usual.steps, at, step),
  });
  return [...calls].flatMap(([method, times]) => {
    const all = method.startsWith('cri.') ? MISHAPS.slice(3, 4) : MISHAPS;
    const steps = all.map((step) =>
      step.replace('METHOD', method).replace('SLOT', slot));
    const [last = 0, before = last] = times.toReversed();
    const moments = times.length > 1 ? [0, (before + last) / 2] : [0];
    return [
      ...moments.flatMap((at) => steps.map((step) => worldWith(at, step))),
      // Also restart the component just after the first and last of these
      // calls. The restart is tied to a time, so it also affects answers that
      // never make the call.
      ...[...new Set([times[0]!, last])].map((at) =>
        worldWith(at + 1, `replace ${slot}`)),
    ];
  });
}

/** Inserts a step at `at` milliseconds, keeping the steps in time order. */
function withStep(
  steps: readonly string[], at: number, step: string,
): string[] {
  const later = steps.findIndex((each) =>
    parseDuration(/^at (\S+)/.exec(each)?.[1] ?? '0s')! > at);
  const index = later === -1 ? steps.length : later;
  return steps.toSpliced(index, 0, `at ${Math.floor(at)}ms ${step}`);
}
