// Holds two turnstiles against the recording update-conflict: exchanges 14, 19
// and 20 of recordings/api/api-semantics.jsonl, with a real kube-apiserver.

import type { Failure } from '#kit';
import type { Boarding, Step } from './journal.ts';

/** Requests that all name one version: the read gets it, and both writes carry
 *  it. A test holds them against the recording's own lines. */
export const RECORDED = [
  { exchange: 14, isWrite: false, code: 200 },
  { exchange: 19, isWrite: true, code: 200 },
  { exchange: 20, isWrite: true, code: 409 },
] as const;

type Exchange = Pick<Step, 'isWrite'> & { readonly code: number };

function textOf({ isWrite, code }: Exchange): string {
  return `${isWrite ? 'write' : 'read'} ${code}`;
}

/** Looks for the recorded exchanges, in their order, among the calls' own. */
export function unlikeRecording(
  calls: readonly Boarding[], endedAt: number,
): Failure | undefined {
  const steps = calls.flatMap((call) => call.steps)
    .toSorted((a, b) => a.entry.index - b.entry.index);
  const version = steps[0]?.version;
  let found = 0;
  for (const { isWrite, basis, entry: { code }, version: got } of steps) {
    const wanted = RECORDED[found];
    const isIt = wanted?.isWrite === isWrite && wanted.code === code
      && (isWrite ? basis : got) === version;
    if (isIt) found += 1;
  }
  if (found === RECORDED.length) return undefined;
  const last = steps.at(-1);
  return {
    expected: `${RECORDED.map(textOf).join(', ')}, all with one version`,
    happened: steps.map(({ isWrite, entry: { code } }) =>
      textOf({ isWrite, code })).slice(0, 8).join(', ') || 'no request',
    at: last?.at ?? endedAt,
    look: 'the version that each of the two writes carries',
    entries: last === undefined ? [] : [last.entry],
  };
}
