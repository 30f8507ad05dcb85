// Extracts the Pod, time and outcome of each scheduling attempt from the
// journal (the simulation's event log). An attempt that repeats the previous
// outcome does not update the Pod, so such an attempt is detected from its
// Kubernetes Event.
// Upstream: no equivalent. A real cluster keeps only a Pod's latest condition
// and some Events.

import { conditionOf } from '../../../machinery/api/conditions.ts';
import type { Key } from '../../../machinery/api/meta.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import type {
  EntryOf, JournalEntry,
} from '../../../machinery/contract/journal.ts';
import { MICROS_PER_SECOND } from '../../../kernel/time.ts';
import type { Micros } from '../../../kernel/time.ts';
import { claimsOf } from '../../../machinery/volumes/claim-matching.ts';

/** The name under which the cluster's scheduler runs, whether it is the
 *  built-in scheduler or a custom one. */
export const SCHEDULER = 'kube-scheduler';

export interface Attempt {
  readonly pod: Key;
  readonly at: Micros;
  /** The position, in the simulation's event log, of the write that records the
   *  outcome. */
  readonly index: number;
  /** The chosen node. Absent if no node was feasible. */
  readonly nodeName?: string;
  /** Set if the API server rejected the binding or never responded. */
  readonly isLost?: true;
  /** The scheduler's message for an unschedulable Pod. */
  readonly message?: string;
  /** The node nominated by preemption. Null if the nomination was cleared, and
   *  absent if it is unchanged. */
  readonly nominatedNodeName?: string | null;
  /** Set if the attempt had the same outcome as the previous one. The Pod is
   *  not updated then, so only an Event records the attempt. */
  readonly isRepeated?: true;
}

type Asked = EntryOf<'request'>;
type Stored = EntryOf<'stored'>;

interface Status {
  readonly conditions?: readonly v1.PodCondition[];
  readonly nominatedNodeName?: string | null;
}

/** An attempt that ended in a scheduler error, such as a failed binding. */
export interface Failure extends Pick<Attempt, 'pod' | 'at'> {
  readonly failure: string;
}

/** The maximum delay between a status write and the Event for the same
 *  attempt. */
const FOLLOWS_US: Micros = 100_000;

/** Finds scheduling attempts in the simulation's event log. Pass each log entry
 *  to read() once, in order, starting with the first. */
export class Attempts {
  /** The latest attempt for each Pod. */
  readonly #last = new Map<Key, Attempt>();
  /** The scheduler's latest write to each Pod, by subresource and Pod key. */
  readonly #written = new Map<string, Stored>();
  /** The nodes chosen for Pods that are still waiting for their volumes. */
  readonly #reserved = new Map<Key, string>();

  /** Returns the scheduling attempt that an entry of the simulation's event log
   *  records. The entry may instead record that an earlier attempt failed. */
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

  /** Detects an attempt that only a FailedScheduling Event records, because the
   *  Pod's status already had the same message. */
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

  /** Returns the position of a request's write in the simulation's event log.
   *  The write is logged before the response. */
  #writeOf({ key, sentAt, index, request }: Asked): number {
    const written = this.#written.get(`${request.subresource} ${key}`);
    return written !== undefined && written.at >= sentAt
      ? written.index : index;
  }
}

/** Returns the time at which an Event was emitted, which is slightly before it
 *  was stored. Only the fraction of a second is taken from the Event's
 *  timestamp, because a simulated machine's clock may be set to any date. */
function saidAt({ at, after }: Stored): Micros {
  const { eventTime, series } = after as v1.Event;
  const time = series?.lastObservedTime ?? eventTime ?? '';
  const [, micros] = /\.(\d{6})Z$/.exec(time) ?? [];
  if (micros === undefined) return at;
  const late = (at - Number(micros)) % MICROS_PER_SECOND;
  return at - (late + MICROS_PER_SECOND) % MICROS_PER_SECOND;
}
