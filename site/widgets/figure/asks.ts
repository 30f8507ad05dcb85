// Requests of the app's users, each with the machine that it went to.
import type { JournalEntry, Millis } from '../../../engine/index.ts';
import type { v1 } from '../../../engine/index.ts';
import type { Ask } from './figure.ts';

/** Time before the first step from which requests are of interest. */
const BEFORE_MS = 5_000;
/** Time within which requests that fare alike are kept as one. */
const ALIKE_MS = 1_000;

/** Finds the requests in a journal whose entries are handed in in order. */
export class AskReader {
  /** Machines by the key of the Pod that runs there. */
  readonly #nodes = new Map<string, string>();

  read(entry: JournalEntry): Ask | undefined {
    if (entry.kind === 'stored' && entry.resource === 'pods') {
      const { nodeName } = (entry.after as v1.Pod | undefined)?.spec ?? {};
      // Requests may still go to a Pod that has just been deleted.
      if (nodeName !== undefined) this.#nodes.set(entry.key, nodeName);
    }
    if (entry.kind !== 'routed') return undefined;
    const [namespace] = entry.service.split('/');
    const arrival = entry.hops.findLast((each) => each.hop === 'arrives');
    return [
      Math.round(entry.sentAt / 1_000), Math.round(entry.at / 1_000),
      this.#nodes.get(`${namespace}/${entry.endpoint}`)
        ?? (entry.endpoint === undefined ? undefined : arrival?.node) ?? '',
      entry.outcome === 'ok' ? 1 : 0,
    ];
  }
}

/** Joins requests that fare alike, so that a page does not grow with their
 *  rate. None are joined across a step, at which the count has to be exact. */
function joined(asks: readonly Ask[], steps: readonly Millis[]): Ask[] {
  const alike = new Map<string, Ask>();
  let passed = 0;
  for (const ask of asks) {
    const [sent, over, node, isAnswered] = ask;
    while ((steps[passed] ?? Infinity) < sent) passed += 1;
    const key = [Math.floor(sent / ALIKE_MS), passed, node, isAnswered].join();
    const first = alike.get(key);
    alike.set(key, first === undefined ? ask
      : [first[0], over, node, isAnswered, (first[4] ?? 1) + 1]);
  }
  return [...alike.values()];
}

/** `steps`: times of the figure's steps, in order. */
export function asksIn(
  entries: readonly JournalEntry[], steps: readonly Millis[],
): readonly Ask[] {
  const [from, to] = [steps[0] ?? 0, steps.at(-1) ?? Infinity];
  const reader = new AskReader();
  const asks = entries.flatMap((entry) => {
    const ask = reader.read(entry);
    if (ask === undefined || entry.kind !== 'routed') return [];
    const sent = entry.sentAt / 1_000;
    return sent < from - BEFORE_MS || sent > to ? [] : [ask];
  });
  return joined(asks.sort((a, b) => a[0] - b[0]), steps);
}
