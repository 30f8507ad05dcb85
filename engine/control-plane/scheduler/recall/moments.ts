// Tells from a journal what a scheduler lived through, in its order: what it
// listed and saw, what it tried, and when it lost its memory.
// Upstream: none; the journal is ours.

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

export type Moment = { readonly at: Micros } & (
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
  /** Tells that the choice for a Pod came to nothing. */
  | { readonly kind: 'undone'; readonly pod: Key; readonly said?: string });

/** Faults after which a component remembers nothing. */
const ENDS: ReadonlySet<string> = new Set([...CRASHES, 'stop', 'replace']);

/** Gives moments in the order of their time. */
export function momentsIn(entries: Iterable<JournalEntry>): readonly Moment[] {
  const moments: Moment[] = [];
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
  // Things seen in a moment are known to what is tried in it.
  const rank = ({ kind }: Moment): number => (kind === 'tried' ? 1 : 0);
  return moments.sort((a, b) => a.at - b.at || rank(a) - rank(b));
}

type Asked = EntryOf<'request'>;

/** Works out what lists held. The journal does not say, but the watch that
 *  follows each says from which version on it wants to know more. */
class Lists {
  /** Writes so far, by resource. */
  readonly #writes = new Map<string, EntryOf<'stored'>[]>();
  /** Resources that were listed, and whose watch has yet to come. A scheduler
   *  that is paused in between takes in the list when it goes on. */
  readonly #answered = new Set<string>();

  note(entry: EntryOf<'stored'>): void {
    const writes = this.#writes.get(entry.resource);
    if (writes === undefined) this.#writes.set(entry.resource, [entry]);
    else writes.push(entry);
  }

  /** Gives what was listed, once the version is known. */
  answered({ request, code, sentAt }: Asked): Moment | undefined {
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
    // Schedulers narrow lists by no other field.
    const isUnfinished = fieldSelector?.includes('status.phase!=') ?? false;
    return [...objects.values()].filter((object) =>
      !isUnfinished || !isFinished(object as v1.Pod));
  }
}

function resourceOf({ resource, group }: ApiRequest): string {
  return group === '' ? resource : `${resource}.${group}`;
}
