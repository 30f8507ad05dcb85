// The store as requests use it: while nobody answers there, they wait, as
// etcd's client does, and give up in the API's words.
// Upstream: etcd clientv3's retries, and the 34 s that
// apiserver/pkg/endpoints/handlers grants a write. Different: a single
// server grants reads the same, where upstream's have 60 s.

import { first } from '../../../kernel/call.ts';
import type { Call } from '../../../kernel/call.ts';
import type { Process } from '../../../kernel/process.ts';
import type { Millis } from '../../../kernel/time.ts';
import { ApiError } from '../../../machinery/api/errors.ts';
import type { Clock } from '../../../machinery/contract/component.ts';
import { deadlineExceeded, timeIsUp } from '../refusals.ts';
import { StoreError } from './storage.ts';
import type {
  Compare, EtcdKey, LeaseId, Op, Origin, RangeOptions, RangeResult, Revision,
  Storage, StoreStatus, TxnResult,
} from './storage.ts';

/** Time that a request is granted, and its refusal after that. */
export interface Patience {
  readonly ms: Millis;
  readonly refusal: () => ApiError;
}

const OF_WRITES: Patience = { ms: 34_000, refusal: deadlineExceeded };
export const OF_READS: Patience = { ms: 60_000, refusal: timeIsUp };
const RETRY_MS: Millis = 1_000;
const LATE = Symbol('late');

export class PatientStore {
  readonly #store: Storage;
  readonly #clock: Clock;
  readonly #ofReads: Patience;

  constructor(store: Storage, clock: Clock, ofReads = OF_WRITES) {
    this.#ofReads = ofReads;
    this.#store = store;
    this.#clock = clock;
  }

  txn(
    compares: readonly Compare[],
    then: readonly Op[],
    otherwise: readonly Op[],
    origin?: Origin,
  ): Process<TxnResult> {
    return this.#ask((store) => store.txn(compares, then, otherwise, origin));
  }

  range(
    from: EtcdKey,
    to?: EtcdKey,
    options?: RangeOptions,
  ): Process<RangeResult> {
    return this.#ask((store) => store.range(from, to, options), this.#ofReads);
  }

  compact(revision: Revision): Process<void> {
    return this.#ask((store) => store.compact(revision));
  }

  leaseGrant(ttlSeconds: number): Process<LeaseId> {
    return this.#ask((store) => store.leaseGrant(ttlSeconds));
  }

  status(): Process<StoreStatus> {
    return this.#ask((store) => store.status(), this.#ofReads);
  }

  *#ask<T>(
    send: (store: Storage) => Call<T>,
    patience = OF_WRITES,
  ): Process<T> {
    const deadline = this.#clock.now() + patience.ms;
    // Requests pay for this timer only once they have failed.
    let timeIsOver: Call<typeof LATE> | undefined;
    for (;;) {
      try {
        const call = send(this.#store);
        const answer = timeIsOver === undefined
          ? yield* call : yield* first<T | typeof LATE>([timeIsOver, call]);
        if (answer !== LATE) return answer;
        break;
      } catch (error) {
        if (error instanceof StoreError) throw error;
        const isSafe = error instanceof ApiError
          && (error.definite || patience === OF_READS);
        // What may have happened must not be sent again.
        if (!isSafe || this.#clock.now() + RETRY_MS > deadline) {
          throw isSafe ? patience.refusal() : unknownOutcome(error);
        }
      }
      timeIsOver ??= this.#clock
        .sleep(deadline - this.#clock.now(), { idle: true })
        .then(() => LATE) as Call<typeof LATE>;
      yield* this.#clock.sleep(RETRY_MS);
    }
    throw patience.refusal();
  }
}

/** Passes on the words of a member of etcd that has given a write up. Its
 *  reason stays Timeout, which tells clients that it may have happened. */
function unknownOutcome(error: unknown): ApiError {
  const { message = '' } = error as Partial<Error>;
  if (!message.startsWith('etcdserver:')) return deadlineExceeded();
  return new ApiError(
    'Timeout', message, { code: 500, details: {}, definite: false });
}
