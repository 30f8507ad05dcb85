// Common queries on a run's journal (the simulation's event log), for use in
// exercises' checks.

import type { ApiObject, EntryOf } from '@clusterwright/engine';
import type { Run } from './check.ts';

/** An API request. Its `at` and `sentAt` are in microseconds. */
export type RequestEntry = EntryOf<'request'>;

/** A write to etcd, with the object before and after it. Its `at` is in
 *  microseconds. */
export type StoredEntry<T extends ApiObject = ApiObject> =
  EntryOf<'stored'> & { readonly before?: T; readonly after?: T };

const WRITE_VERBS = new Set(['create', 'update', 'patch', 'delete']);

/** The API requests of the learner's component, in the order in which they
 *  were answered. Pass a resource, such as 'pods', to get only its requests. */
export function requestsIn(run: Run, resource?: string): RequestEntry[] {
  return run.of('request').filter(({ actor, request }) => actor === run.actor
    && (resource === undefined || request.resource === resource));
}

/** The learner's write requests, successful or not, except for Events. */
export function writesIn(run: Run): RequestEntry[] {
  return requestsIn(run).filter(({ request: { verb, resource } }) =>
    WRITE_VERBS.has(verb) && resource !== 'events');
}

/** Every stored change to these resources, by any component, oldest first.
 *  Resources outside the core group have a suffix: 'replicasets.apps'. */
export function storedIn<T extends ApiObject = ApiObject>(
  run: Run, ...resources: readonly string[]
): StoredEntry<T>[] {
  return run.of('stored').filter(({ resource }) =>
    resources.includes(resource)) as StoredEntry<T>[];
}

/** Caches a query's result for each run, so that checks can share it. */
export function perRun<T>(query: (run: Run) => T): (run: Run) => T {
  const results = new WeakMap<Run, T>();
  return (run) => {
    if (!results.has(run)) results.set(run, query(run));
    return results.get(run)!;
  };
}
