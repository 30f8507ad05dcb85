// Evicts the Pods of a drained node, retrying refused evictions, and waits
// until the Pods are gone.
// Upstream: kubectl/pkg/drain/drain.go. The messages and retries match
// kubectl's, but a single polling loop handles all Pods.

import { all } from '../../kernel/call.ts';
import type { Call } from '../../kernel/call.ts';
import type { Process } from '../../kernel/process.ts';
import { parseDuration } from '../../machinery/api/duration.ts';
import type { ApiError } from '../../machinery/api/errors.ts';
import { isNotFound, isTooManyRequests } from '../../machinery/api/errors.ts';
import { keyOf } from '../../machinery/api/key.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import { flagOf, isOn } from '../arguments.ts';
import type { Arguments } from '../arguments.ts';
import { dryRunIn, SUFFIXES } from '../dry-run.ts';
import { UsageError } from '../errors.ts';
import type { Invocation } from '../invocation.ts';
import { refusalIn } from '../read-objects.ts';

const LOOK_MS = 1_000;
const RETRY_MS = 5_000;

/** A Pod that is being evicted or deleted. */
interface Leaving {
  readonly pod: v1.Pod;
  /** When to send the next request. Undefined once the server accepted one. */
  askAt: number | undefined;
}

/** Evicts the Pods and waits until all are gone. Throws a UsageError if
 *  --timeout expires first. */
export function* sendAway(
  invocation: Invocation,
  pods: readonly v1.Pod[],
): Process {
  const { clock, args } = invocation;
  const limit = parseDuration(flagOf(args, 'timeout') ?? '0s') ?? 0;
  const end = limit > 0 ? clock.now() + limit : Infinity;
  const isRehearsed = dryRunIn(args) === 'server';
  let left: Leaving[] = pods.map((pod) => ({ pod, askAt: clock.now() }));
  for (;;) {
    const due = left.filter(({ askAt = Infinity }) => askAt <= clock.now());
    yield* all(due.map((each) => ask(invocation, each)));
    left = isRehearsed ? left.filter(({ askAt }) => askAt !== undefined)
      : yield* stillThere(invocation, left);
    if (left.length === 0) return;
    if (clock.now() > end) {
      throw new UsageError(`global timeout reached: ${
        flagOf(args, 'timeout')}`);
    }
    yield* clock.sleep(LOOK_MS);
  }
}

function ask(invocation: Invocation, leaving: Leaving): Call<void> {
  const { args, clock, say, complain } = invocation;
  const { name, namespace } = leaving.pod.metadata;
  const isEvicted = !isOn(args, 'disable-eviction');
  if (isEvicted) {
    say(`evicting pod ${namespace}/${name}${SUFFIXES[dryRunIn(args)]}`);
  }
  const call = isEvicted ? evict(invocation, leaving.pod)
    : remove(invocation, leaving.pod);
  return call.then(() => { leaving.askAt = undefined; }, (error: ApiError) => {
    if (isNotFound(error)) leaving.askAt = undefined;
    else if (isEvicted && isTooManyRequests(error)) {
      complain(`error when evicting pods/"${name}" -n "${namespace}" (will `
        + `retry after 5s): ${error.message}`);
      leaving.askAt = clock.now() + RETRY_MS;
    } else throw error;
  }) as Call<void>;
}

function deleteOptions(args: Arguments): { gracePeriodSeconds?: number } {
  const seconds = Number(flagOf(args, 'grace-period') ?? -1);
  return seconds < 0 ? {} : { gracePeriodSeconds: seconds };
}

function evict({ client, args }: Invocation, pod: v1.Pod): Call<void> {
  if (dryRunIn(args) !== 'server') {
    return client.pods.evict(keyOf(pod), deleteOptions(args));
  }
  const { name, namespace } = pod.metadata;
  return rehearse(client, 'POST', `${pathOf(pod)}/eviction`, {
    apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name, namespace },
    deleteOptions: deleteOptions(args),
  });
}

function remove({ client, args }: Invocation, pod: v1.Pod): Call<void> {
  return dryRunIn(args) === 'server'
    ? rehearse(client, 'DELETE', pathOf(pod), deleteOptions(args))
    : client.pods.delete(keyOf(pod), deleteOptions(args));
}

function pathOf({ metadata: { namespace, name } }: v1.Pod): string {
  return `/api/v1/namespaces/${namespace}/pods/${name}`;
}

/** Sends a request as a server-side dry run. */
function rehearse(
  client: Invocation['client'],
  method: 'POST' | 'DELETE',
  path: string,
  body: object,
): Call<void> {
  return client.request({ method, path: `${path}?dryRun=All`, body })
    .then(({ code, body: answer }) => {
      if (code >= 400) throw refusalIn(code, answer);
    }) as Call<void>;
}

function* stillThere(
  { client, args, say }: Invocation,
  leaving: readonly Leaving[],
): Process<Leaving[]> {
  const done = isOn(args, 'disable-eviction') ? 'deleted' : 'evicted';
  const left: Leaving[] = [];
  for (const each of leaving) {
    const { metadata } = each.pod;
    if (each.askAt !== undefined) {
      left.push(each);
      continue;
    }
    const found = yield* client.pods.get(keyOf(each.pod)).catch((error) => {
      if (!isNotFound(error)) throw error;
      return undefined;
    });
    if (found?.metadata.uid === metadata.uid) left.push(each);
    else say(`pod/${metadata.name} ${done}`);
  }
  return left;
}
