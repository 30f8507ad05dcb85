// Extracts user requests from the simulation's event log, each with the node
// that it was routed to.
import type { JournalEntry, Millis } from '../../../engine/index.ts';
import type { v1 } from '../../../engine/index.ts';
import type { UserRequest } from './figure-data.ts';

/** A figure also includes the user requests sent up to this long before its
 *  first step. */
const BEFORE_MS = 5_000;
/** Requests within this interval that have the same node and outcome are
 *  merged. */
const ALIKE_MS = 1_000;

/** Extracts requests from simulation events, which must be passed in order. */
export class RequestReader {
  /** Maps each Pod's key to its node. */
  readonly #nodes = new Map<string, string>();

  read(entry: JournalEntry): UserRequest | undefined {
    if (entry.kind === 'stored' && entry.resource === 'pods') {
      const { nodeName } = (entry.after as v1.Pod | undefined)?.spec ?? {};
      // Keep deleted Pods in the map, because requests may still go to them.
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

/** Merges similar requests, so that the page size does not grow with the
 *  request rate. Requests on opposite sides of a figure step are never merged,
 *  because counts must be exact at each step. */
function joined(
  asks: readonly UserRequest[], steps: readonly Millis[],
): UserRequest[] {
  const alike = new Map<string, UserRequest>();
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

/** Returns the user requests to show in a figure. `steps` holds the time of
 *  each step, in order. */
export function asksIn(
  entries: readonly JournalEntry[], steps: readonly Millis[],
): readonly UserRequest[] {
  const [from, to] = [steps[0] ?? 0, steps.at(-1) ?? Infinity];
  const reader = new RequestReader();
  const asks = entries.flatMap((entry) => {
    const ask = reader.read(entry);
    if (ask === undefined || entry.kind !== 'routed') return [];
    const sent = entry.sentAt / 1_000;
    return sent < from - BEFORE_MS || sent > to ? [] : [ask];
  });
  return joined(asks.sort((a, b) => a[0] - b[0]), steps);
}
