// The users of the app in a run, counted: how many asked by when, and how
// many of them got no answer. A request counts from the moment it is sent.
import type { EntryOf, JournalEntry } from '../../engine/index.ts';
import type { LanesData, Traffic } from '../widgets/player/data.ts';
import { stopsOf } from '../../engine/entry/drawing.ts';
import { StripReader }
  from '../widgets/request-tracing/traffic-strip-reader.ts';

type Routed = EntryOf<'routed'>;

/** 'passengers ask 44 times, 13 without an answer' */
function askText(name: string, asked: number, failed: number): string {
  return `${name} ask ${asked} times, ${
    failed === 0 ? 'all answered' : `${failed} without an answer`}`;
}

/** Tells whether a request was sent in the time that a figure shows. */
export function isWithin(
  { from, to }: Pick<LanesData, 'from' | 'to'>, { sentAt }: Routed,
): boolean {
  return sentAt / 1000 >= from && sentAt / 1000 <= to;
}

/** '' for nobody. */
function countText(requests: readonly Routed[]): string {
  return [...new Set(requests.map(({ client }) => client))].map((name) => {
    const own = requests.filter(({ client }) => client === name);
    const failed = own.filter(({ outcome }) => outcome !== 'ok').length;
    return askText(name, own.length, failed);
  }).join('; ');
}

/** Undefined where nobody asks. */
export function trafficOf(
  entries: readonly JournalEntry[], data: LanesData,
): Traffic | undefined {
  const routed = entries.filter((entry) => entry.kind === 'routed');
  const reader = new StripReader();
  for (const each of routed) if (isWithin(data, each)) reader.read(each);
  const strips = reader.within(data, stopsOf(data).map(({ at }) => at));
  if (strips === undefined) return undefined;
  const between = (from: number, to: number): string => countText(
    routed.filter(({ sentAt }) => (
      sentAt / 1000 >= from && sentAt / 1000 < to
    )),
  );
  return {
    strips,
    inFold: data.folds.map(({ from, to }) => between(from, to)),
  };
}
