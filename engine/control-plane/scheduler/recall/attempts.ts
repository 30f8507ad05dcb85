// Finds a scheduler's attempts in a journal: for which Pod, when, and what came
// of each. An attempt that ends as the one before it writes nothing new into
// the Pod, and is found by its Event.
// Upstream: none; a real cluster keeps only the last condition and some Events.

import { conditionOf } from '../../../machinery/api/conditions.ts';
import type { Key } from '../../../machinery/api/meta.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import type {
  EntryOf, JournalEntry,
} from '../../../machinery/contract/journal.ts';
import { MICROS_PER_SECOND } from '../../../kernel/time.ts';
import type { Micros } from '../../../kernel/time.ts';
import { claimsOf } from '../../../machinery/volumes/claim-matching.ts';

/** Name under which the cluster's scheduler writes, whoever made it. */
export const SCHEDULER = 'kube-scheduler';

export interface Attempt {
  readonly pod: Key;
  readonly at: Micros;
  /** Place in the journal of the write that tells the outcome. */
  readonly index: number;
  /** Node that it chose; absent: none would do. */
  readonly nodeName?: string;
  /** Says that the API server refused the choice, or never answered. */
  readonly isLost?: true;
  /** Sentence about a Pod that has no node. */
  readonly message?: string;
  /** Node on which others make room; null: none any more; absent: as before. */
  readonly nominatedNodeName?: string | null;
  /** Says that it ended as the one before, and that an Event alone tells of
   *  it. */
  readonly isRepeated?: true;
}

type Asked = EntryOf<'request'>;
type Stored = EntryOf<'stored'>;

interface Status {
  readonly conditions?: readonly v1.PodCondition[];
  readonly nominatedNodeName?: string | null;
}

/** End of an attempt whose choice could not be written down. */
export interface Failure extends Pick<Attempt, 'pod' | 'at'> {
  readonly failure: string;
}

/** Time within which an Event follows the write that says the same. */
const FOLLOWS_US: Micros = 100_000;

/** Reads a journal once, from its beginning, entry by entry. */
export class Attempts {
  /** Last attempt for each Pod. */
  readonly #last = new Map<Key, Attempt>();
  /** Last write of the scheduler to each Pod, by subresource and key. */
  readonly #written = new Map<string, Stored>();
  /** Nodes chosen for Pods that have to wait for their volumes first. */
  readonly #reserved = new Map<Key, string>();

  /** Gives the attempt whose outcome an entry tells, or how it failed later. */
  read(entry: JournalEntry): Attempt | Failure | undefined {
    const told = this.#read(entry);
    if (told !== undefined && !('failure' in told)) {
      this.#last.set(told.pod, told);
    }
    return told;
  }

  #read(entry: JournalEntry): Attempt | Failure | undefined {
    if (entry.kind === 'stored') {
      if (entry.by !== SCHEDULER) return undefined;
      if (entry.resource === 'pods') {
        this.#written.set(`${entry.subresource} ${entry.key}`, entry);
        return undefined;
      }
      return entry.resource.startsWith('events')
        ? this.#repeated(entry) : undefined;
    }
    if (entry.kind !== 'request' || entry.actor !== SCHEDULER) return undefined;
    const { resource, subresource } = entry.request;
    if (resource !== 'pods') return undefined;
    if (subresource === 'binding') return this.#bound(entry);
    return subresource === 'status' ? this.#toldOf(entry) : undefined;
  }

  /** Finds an attempt of which the Event alone tells, since the Pod says the
   *  same already. */
  #repeated(entry: Stored): Attempt | undefined {
    const { reason, message = '', involvedObject } =
      (entry.after ?? {}) as v1.Event;
    if (reason !== 'FailedScheduling') return undefined;
    const pod = `${involvedObject.namespace}/${involvedObject.name}`;
    const last = this.#last.get(pod);
    const at = saidAt(entry);
    if (last?.message !== message || last.nodeName !== undefined
      || at < last.at + FOLLOWS_US) return undefined;
    return { pod, at, index: entry.index, message, isRepeated: true };
  }

  #bound(entry: Asked): Attempt | undefined {
    const { key, code, request } = entry;
    const { target } = request.body as { readonly target: v1.ObjectReference };
    const nodeName = target.name!;
    const isKnown = this.#reserved.get(key) === nodeName;
    this.#reserved.delete(key);
    if (isKnown) return undefined;
    return {
      pod: key, at: entry.sentAt, index: this.#writeOf(entry), nodeName,
      ...(code >= 200 && code < 300 ? {} : { isLost: true }),
    };
  }

  #toldOf(entry: Asked): Attempt | Failure | undefined {
    const { key, sentAt, request } = entry;
    const { status = {} } = request.body as { readonly status?: Status };
    const { nominatedNodeName } = status;
    const said = conditionOf({ status } as v1.Pod, 'PodScheduled');
    const attempt = {
      pod: key, at: sentAt, index: this.#writeOf(entry),
    };
    if (said !== undefined) {
      this.#reserved.delete(key);
      const { message = '', reason } = said;
      if (reason === 'SchedulerError') {
        return { pod: key, at: sentAt, failure: message };
      }
      return {
        ...attempt, message,
        ...(nominatedNodeName === undefined ? {} : { nominatedNodeName }),
      };
    }
    if (typeof nominatedNodeName !== 'string') return undefined;
    const pod = this.#written.get(`status ${key}`)?.after as v1.Pod | undefined;
    if (pod === undefined || claimsOf(pod).length === 0) {
      const { message = '' } = pod === undefined ? {}
        : conditionOf(pod, 'PodScheduled') ?? {};
      return { ...attempt, message, nominatedNodeName };
    }
    this.#reserved.set(key, nominatedNodeName);
    return { ...attempt, nodeName: nominatedNodeName };
  }

  /** Finds the write, which is in the journal before its answer. */
  #writeOf({ key, sentAt, index, request }: Asked): number {
    const written = this.#written.get(`${request.subresource} ${key}`);
    return written !== undefined && written.at >= sentAt
      ? written.index : index;
  }
}

/** Reads out of an Event when it was said, which is a little before it was
 *  stored. Seconds are those of the run, since machines may have any date. */
function saidAt({ at, after }: Stored): Micros {
  const { eventTime, series } = after as v1.Event;
  const time = series?.lastObservedTime ?? eventTime ?? '';
  const [, micros] = /\.(\d{6})Z$/.exec(time) ?? [];
  if (micros === undefined) return at;
  const late = (at - Number(micros)) % MICROS_PER_SECOND;
  return at - (late + MICROS_PER_SECOND) % MICROS_PER_SECOND;
}
