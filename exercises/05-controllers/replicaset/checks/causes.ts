// Works out the likely cause of a failed check, so that the verdict can name
// the rule that was broken.

import { controllerOf, isFinished, isTerminating, keyOf } from '#engine';
import type { appsv1, v1 } from '#engine';
import { requestsIn, seconds, storedIn } from '#kit';
import type { Failure, RequestEntry, Run } from '#kit';
import { FAILURE } from '../contract.ts';
import { CACHE_LAG_MS, createdIn, snapshotAt } from '../journal.ts';
import type { Overdue } from '../journal.ts';

type Words = Pick<Failure, 'expected' | 'happened' | 'look'>;

/** Says where to look when a ReplicaSet stays short of Pods. */
export function whyShort(run: Run, late: Overdue<number>): string {
  const failed = failedLast(run, 'create', late);
  if (failed !== undefined) {
    return `what happens after the create that failed at ${failed}: throw the `
      + 'error so that the sync is retried, and stop expecting that Pod';
  }
  const own = createdIn(run).filter(({ at }) => at <= late.due);
  const last = own.at(-1);
  if (last === undefined) return 'how you create Pods when there are too few';
  const key = keyOf(last.pod);
  if (run.objectAt('pods', key, last.at + CACHE_LAG_MS) === undefined) {
    return `whether you are still waiting for Pod ${key}, which was deleted `
      + 'right after you created it';
  }
  return 'how many Pods you create, and whether an expectation that never '
    + 'clears is blocking you';
}

/** Says where to look when a ReplicaSet keeps too many Pods. */
export function whySurplus(run: Run, late: Overdue<number>): string {
  const failed = failedLast(run, 'delete', late);
  if (failed !== undefined) {
    return `what happens after the delete that failed at ${failed}: throw the `
      + 'error so that the sync is retried, and stop expecting that deletion';
  }
  const hasDeleted = requestsIn(run, 'pods').some(({ request, at }) =>
    request.verb === 'delete' && at / 1000 <= late.due);
  return hasDeleted && snapshotAt(late.history, late.due)!.own
    .some(isTerminating)
    ? 'whether you wait for deleted Pods to disappear: a delete has taken '
      + 'effect as soon as the Pod is terminating'
    : 'how you delete Pods when there are too many';
}

/** The time of the last request with this verb, if that request failed, or of
 *  a failed one since the problem began whose Pod was never tried again. */
function failedLast(
  run: Run, verb: string, { from, due }: Overdue<number>,
): string | undefined {
  const all = requestsIn(run, 'pods').filter(({ request, at }) =>
    request.verb === verb && at / 1000 <= due);
  const failed = all.findLast((entry) => hasFailed(entry)
    && (entry === all.at(-1) || (verb === 'delete' && entry.at / 1000 >= from
      && entry === all.findLast(({ key }) => key === entry.key))));
  return failed && seconds(failed.at / 1000);
}

function hasFailed({ code }: RequestEntry): boolean {
  return code === 0 || code >= 400;
}

/** Says where to look if the last write to this object failed while the
 *  problem lasted, and was not retried. */
export function whyUnwritten(
  run: Run, key: string, { from, due }: Overdue<string>,
): string | undefined {
  const last = requestsIn(run).findLast((entry) => entry.key === key
    && ['patch', 'update'].includes(entry.request.verb)
    && entry.at / 1000 >= from && entry.at / 1000 <= due);
  return last === undefined || !hasFailed(last) ? undefined
    : `what happens after the write that failed at ${seconds(last.at / 1000)}: `
      + 'throw the error so that the sync is retried';
}

/** Finds a FailedCreate condition that was written before any create failed. */
export function falseFailure(run: Run): Failure | undefined {
  const failed = requestsIn(run, 'pods').find((entry) =>
    entry.request.verb === 'create' && hasFailed(entry));
  const entry = storedIn(run, 'replicasets.apps').find(({ by, at, after }) =>
    by === run.actor && at < (failed?.at ?? Infinity)
    && (after as appsv1.ReplicaSet | undefined)?.status.conditions?.some(
      ({ reason, status }) => reason === FAILURE.reason && status === 'True'));
  return entry && {
    expected: `ReplicaSet ${entry.key} not to report ${FAILURE.reason}`,
    happened: 'you wrote that condition, although no create had failed',
    look: 'which errors set the condition: only those of a create should',
    at: entry.at / 1000, entries: [entry],
  };
}

export function misfitDeleted(pod: v1.Pod): Words {
  return {
    expected: `Pod ${keyOf(pod)} to be released, because it no longer matches `
      + 'the selector',
    happened: 'your code deleted it',
    look: 'what you do with a Pod that stops matching, which must keep running',
  };
}

/** Describes a write to a Pod that no ReplicaSet owns or may adopt. `after` is
 *  undefined if the write deleted it. */
export function notYours(pod: v1.Pod, after: v1.Pod | undefined): Words {
  const owner = controllerOf(pod);
  const isAdopted = after !== undefined
    && controllerOf(after)?.uid !== owner?.uid;
  const did = after === undefined ? 'deleted'
    : isAdopted ? 'changed the controller of' : 'changed';
  const happened = owner === undefined && isAdopted ? 'your code adopted it'
    : `your code ${did} it`;
  const words = (because: string, look: string): Words => ({
    expected: `Pod ${keyOf(pod)} to be left alone, because ${because}`,
    happened, look,
  });
  if (owner !== undefined) {
    return words(`it belongs to ${owner.kind} ${owner.name}`,
      'whether you identify your Pods by the UID in their controller '
      + 'reference');
  }
  if (isFinished(pod) || isTerminating(pod)) {
    return words(`it is ${isFinished(pod) ? 'finished' : 'terminating'}`,
      'whether you adopt only active Pods');
  }
  return words('no ReplicaSet in its namespace selects it',
    'whether you check the namespace and the whole selector, including '
    + 'matchExpressions');
}
