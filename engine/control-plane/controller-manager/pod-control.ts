// Creates and deletes Pods on behalf of an owner, such as a ReplicaSet, and
// records the Events.
// Upstream: pkg/controller/controller_utils.go RealPodControl and
// slowStartBatch.

import { deepFreeze } from '../../kernel/freeze.ts';
import type { Call } from '../../kernel/call.ts';
import { all } from '../../kernel/call.ts';
import type { Process } from '../../kernel/process.ts';
import { defined } from '../../machinery/api/defined.ts';
import type { ApiError } from '../../machinery/api/errors.ts';
import { isNamespaceEnding, isNotFound } from '../../machinery/api/errors.ts';
import { keyOf } from '../../machinery/api/key.ts';
import type { ApiObject, New } from '../../machinery/api/meta.ts';
import { ownerReferenceTo } from '../../machinery/api/owners.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import type { Client } from '../../machinery/contract/component.ts';
import type { Expectations } from './expectations.ts';

/** The outcome of one request: its error, or undefined if it succeeded. */
type Outcome = Call<ApiError | undefined>;

export class PodControl {
  readonly #client: Client;
  readonly #expectations: Expectations;

  constructor(client: Client, expectations: Expectations) {
    this.#client = client;
    this.#expectations = expectations;
  }

  /** Creates `count` Pods, and records in the controller's expectations that
   *  the informer should see them appear. Throws the first error. */
  *create(
    owner: ApiObject,
    count: number,
    podAt: (index: number) => New<v1.Pod>,
  ): Process {
    const key = keyOf(owner);
    const missed = (): void => this.#expectations.creationObserved(key);
    this.#expectations.expectCreations(key, count);
    yield* slowly(count, (i) => this.#createOne(owner, podAt(i), missed),
      missed);
  }

  /** Deletes the Pods in parallel, and records in the controller's expectations
   *  that the informer should see them disappear. Throws the first error. */
  *delete(owner: ApiObject, leaving: readonly v1.Pod[]): Process {
    const key = keyOf(owner);
    this.#expectations.expectDeletions(key, leaving.map(keyOf));
    const failed = yield* all(leaving.map((pod) =>
      this.#deleteOne(owner, pod, () =>
        this.#expectations.deletionObserved(key, keyOf(pod)))));
    const error = failed.find((each) => each !== undefined);
    if (error !== undefined) throw error;
  }

  /** Creates one Pod. If the request fails, calls `failed`, because the
   *  informer will never see that Pod. The exception is a terminating
   *  namespace, which rejects every create: leaving the expectation pending
   *  prevents useless retries. */
  #createOne(
    owner: ApiObject,
    body: New<v1.Pod>,
    failed: () => void,
  ): Outcome {
    const { pods, events } = this.#client;
    const call = pods.create(body) as Call<v1.Pod>;
    return call.then((pod: v1.Pod) => {
      events.event(owner, 'Normal', 'SuccessfulCreate',
        `Created pod: ${pod.metadata.name}`);
      return undefined;
    }, (error: ApiError) => {
      if (isNamespaceEnding(error)) return undefined;
      failed();
      events.event(owner, 'Warning', 'FailedCreate',
        `Error creating: ${error.message}`);
      return error;
    }) as Outcome;
  }

  /** Deletes one Pod. Calls `failed` if the informer will not see a deletion as
   *  a result of this request. */
  #deleteOne(owner: ApiObject, pod: v1.Pod, failed: () => void): Outcome {
    const { pods, events } = this.#client;
    const { name } = pod.metadata;
    const call = pods.delete(keyOf(pod)) as Call<void>;
    return call.then(() => {
      events.event(owner, 'Normal', 'SuccessfulDelete', `Deleted pod: ${name}`);
      return undefined;
    }, (error: ApiError) => {
      failed();
      if (isNotFound(error)) return undefined;
      events.event(owner, 'Warning', 'FailedDelete',
        `Error deleting: ${error.message}`);
      return error;
    }) as Outcome;
  }
}

/** Builds a new Pod manifest from the owner's template. The manifest is frozen,
 *  so that all Pods created from it can safely share nested objects. */
export function podFrom(
  owner: ApiObject,
  template: Partial<v1.PodTemplateSpec> | undefined,
): New<v1.Pod> {
  const { labels, annotations, finalizers } = template?.metadata ?? {};
  return deepFreeze({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: defined({
      generateName: `${owner.metadata.name}-`,
      namespace: owner.metadata.namespace!,
      labels, annotations, finalizers,
      ownerReferences: [ownerReferenceTo(owner)],
    }),
    spec: template!.spec!,
  });
}

// #region slow-start
/** Sends requests in batches of 1, 2, 4 and so on (slow start), so that a
 *  request that always fails is sent only a few times. On an error, calls
 *  `untried` once for each unsent request and throws the first error. */
function* slowly(
  count: number,
  send: (index: number) => Outcome,
  untried: () => void,
): Process {
  let sent = 0;
  for (let batch = 1; sent < count; batch *= 2) {
    const size = Math.min(batch, count - sent);
    const calls = Array.from({ length: size }, (_, i) => send(sent + i));
    const failed = (yield* all(calls)).filter((e) => e !== undefined);
    sent += size;
    if (failed.length === 0) continue;
    for (let i = sent; i < count; i += 1) untried();
    throw failed[0];
  }
}
// #endregion slow-start
