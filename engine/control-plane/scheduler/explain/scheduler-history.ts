// Extracts a scheduler's history from the journal (the simulation's event log).
// The history holds the scheduler's list responses, watch events, scheduling
// attempts and restarts, in order.
// Upstream: no equivalent. A real cluster has no such event log.

import type { Micros } from '../../../kernel/time.ts';
import { isFinished } from '../../../machinery/api/pods.ts';
import type {
  ApiObject, Key, WatchEvent,
} from '../../../machinery/api/meta.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import { CRASHES } from '../../../machinery/contract/journal.ts';
import type { EntryOf, JournalEntry }
  from '../../../machinery/contract/journal.ts';
import type { ApiRequest } from '../../../machinery/contract/request.ts';
import { Attempts, SCHEDULER } from './attempts.ts';
import type { Attempt } from './attempts.ts';

export type HistoryEvent = { readonly at: Micros } & (
  | { readonly kind: 'ended' }
  | {
    readonly kind: 'listed';
    readonly resource: string;
    readonly objects: readonly ApiObject[];
  }
  | {
    readonly kind: 'saw';
    readonly resource: string;
    readonly event: WatchEvent<ApiObject>;
  }
  | { readonly kind: 'tried'; readonly attempt: Attempt }
  /** The Pod's binding failed, so its node choice was undone. */
  | { readonly kind: 'undone'; readonly pod: Key; readonly said?: string });

/** The injected faults that make a component, such as the scheduler, lose its
 *  in-memory state. */
const ENDS: ReadonlySet<string> = new Set([...CRASHES, 'stop', 'replace']);

/** Returns the scheduler's history, sorted by time. */
export function momentsIn(
  entries: Iterable<JournalEntry>,
): readonly HistoryEvent[] {
  const moments: HistoryEvent[] = [];
  const attempts = new Attempts();
  const lists = new Lists();
  for (const entry of entries) {
    if (entry.kind === 'stored') lists.note(entry);
    const { at } = entry;
    const told = attempts.read(entry);
    if (told !== undefined && 'failure' in told) {
      const { pod, failure: said } = told;
      moments.push({ kind: 'undone', at: told.at, pod, said });
    } else if (told !== undefined) {
      moments.push({ kind: 'tried', at: told.at, attempt: told });
      if (told.isLost) moments.push({ kind: 'undone', at, pod: told.pod });
    }
    if (entry.kind === 'fault') {
      const { what, target, hits = [target] } = entry;
      if (ENDS.has(what) && hits.includes(SCHEDULER)) {
        moments.push({ kind: 'ended', at });
      }
    }
    if (entry.actor !== SCHEDULER) continue;
    if (entry.kind === 'saw') {
      const { type, resource, object } = entry;
      const event = { type, object } as WatchEvent<ApiObject>;
      moments.push({ kind: 'saw', at, resource, event });
    } else if (entry.kind === 'request') {
      const listed = lists.answered(entry);
      if (listed !== undefined) moments.push(listed);
    }
  }
  // If two entries have the same time, what the scheduler saw sorts before the
  // scheduling attempt that depends on it.
  const rank = ({ kind }: HistoryEvent): number => (kind === 'tried' ? 1 : 0);
  return moments.sort((a, b) => a.at - b.at || rank(a) - rank(b));
}

type Asked = EntryOf<'request'>;

/** Reconstructs the objects that each list request returned. The simulation's
 *  event log omits them, but the watch that follows each list reveals the
 *  list's resourceVersion. */
class Lists {
  /** All writes so far, by resource. */
  readonly #writes = new Map<string, EntryOf<'stored'>[]>();
  /** Resources that were listed but are not watched yet. If the scheduler is
   *  paused between the list and the watch, it processes the list when it
   *  resumes. */
  readonly #answered = new Set<string>();

  note(entry: EntryOf<'stored'>): void {
    const writes = this.#writes.get(entry.resource);
    if (writes === undefined) this.#writes.set(entry.resource, [entry]);
    else writes.push(entry);
  }

  /** Returns the objects of a list response, once the watch request that
   *  follows the list reveals its resourceVersion. */
  answered({ request, code, sentAt }: Asked): HistoryEvent | undefined {
    const resource = resourceOf(request);
    if (request.verb === 'list' && code === 200) {
      this.#answered.add(resource);
    }
    if (request.verb !== 'watch' || !this.#answered.delete(resource)) {
      return undefined;
    }
    return {
      kind: 'listed', at: sentAt, resource,
      objects: this.#objectsAt(resource, request),
    };
  }

  #objectsAt(
    resource: string,
    { options: { resourceVersion, fieldSelector } = {} }: ApiRequest,
  ): readonly ApiObject[] {
    const objects = new Map<Key, ApiObject>();
    for (const { rv, key, after } of this.#writes.get(resource) ?? []) {
      if (rv > Number(resourceVersion)) break;
      if (after === undefined) objects.delete(key);
      else objects.set(key, after);
    }
    // status.phase is the only field selector that schedulers use.
    const isUnfinished = fieldSelector?.includes('status.phase!=') ?? false;
    return [...objects.values()].filter((object) =>
      !isUnfinished || !isFinished(object as v1.Pod));
  }
}

function resourceOf({ resource, group }: ApiRequest): string {
  return group === '' ? resource : `${resource}.${group}`;
}
