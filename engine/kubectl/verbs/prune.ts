// kubectl apply --prune: deletes objects that were applied earlier but are no
// longer in any manifest.
// Upstream: kubectl/pkg/cmd/apply/prune.go. The kinds, order and messages match
// kubectl's, but `--applyset` is not supported.

import type { Process } from '../../kernel/process.ts';
import { keyOf } from '../../machinery/api/key.ts';
import type { ApiObject } from '../../machinery/api/meta.ts';
import { resourceOfKind } from '../../machinery/api/resource.ts';
import type { Resource } from '../../machinery/api/resource.ts';
import { LAST_APPLIED } from '../../machinery/api/well-known.ts';
import { flagOf, isOn } from '../arguments.ts';
import type { Arguments } from '../arguments.ts';
import { deleteTarget, deletionIn } from '../deletion.ts';
import { dryRunIn } from '../dry-run.ts';
import type { Report } from '../dry-run.ts';
import { UsageError } from '../errors.ts';
import { repeated } from '../flag-values.ts';
import type { Invocation } from '../invocation.ts';

/** The kinds that are pruned by default, the same list as upstream's. */
const KINDS: readonly (readonly [string, string])[] = [
  ['v1', 'ConfigMap'], ['v1', 'Endpoints'], ['v1', 'PersistentVolumeClaim'],
  ['v1', 'Pod'], ['v1', 'ReplicationController'], ['v1', 'Secret'],
  ['v1', 'Service'], ['batch/v1', 'Job'], ['batch/v1', 'CronJob'],
  ['networking.k8s.io/v1', 'Ingress'], ['apps/v1', 'DaemonSet'],
  ['apps/v1', 'Deployment'], ['apps/v1', 'ReplicaSet'],
  ['apps/v1', 'StatefulSet'], ['v1', 'Namespace'], ['v1', 'PersistentVolume'],
];

export function refuseWrongPrune(args: Arguments): void {
  if (!isOn(args, 'prune')) return;
  kindsIn(args);
  if (isOn(args, 'force')) {
    throw new UsageError('--force cannot be used with --prune');
  }
  if (isOn(args, 'server-side')) {
    throw new UsageError("--prune is in alpha and doesn't currently work on "
      + 'objects created by server-side apply');
  }
  if (!isOn(args, 'all') && flagOf(args, 'selector') === undefined) {
    throw new UsageError('all resources selected for prune without explicitly '
      + 'passing --all. To prune all resources, pass the --all flag. If you '
      + 'did not mean to prune all resources, specify a label selector');
  }
}

/** Deletes previously applied objects that are not among the `applied` ones. */
export function* prune(
  invocation: Invocation,
  applied: readonly ApiObject[],
  report: Report,
): Process {
  const { args, client } = invocation;
  const uids = new Set(applied.map(({ metadata: { uid } }) => uid));
  const spaces = new Set(applied.flatMap(({ metadata: { namespace } }) =>
    namespace ?? []));
  const labelSelector = flagOf(args, 'selector');
  const kinds = kindsIn(args);
  for (const { resource, namespace } of placesOf(kinds, [...spaces])) {
    const { items } = yield* client.resource<ApiObject>(resource).list({
      ...(namespace === undefined ? {} : { namespace }),
      ...(labelSelector === undefined ? {} : { labelSelector }),
    });
    for (const item of items) {
      const { annotations = {}, uid } = item.metadata;
      if (annotations[LAST_APPLIED] === undefined || uids.has(uid)) continue;
      if (dryRunIn(args) !== 'client') {
        const { name } = item.metadata;
        const target = { resource, name, key: keyOf(item) };
        yield* deleteTarget(invocation, target, deletionIn(args));
      }
      report.add(resource, item, 'pruned');
    }
  }
}

/** Returns the kinds in --prune-allowlist, or the default kinds. Throws a
 *  UsageError for an unknown kind. */
function kindsIn(args: Arguments): readonly Resource[] {
  const named = repeated(args, 'prune-allowlist').map((text) => {
    const [group = '', version = '', kind, ...more] = text.split('/');
    if (kind === undefined || more.length > 0) {
      throw new UsageError(`invalid GroupVersionKind format: ${text}, please `
        + 'follow <group/version/kind>');
    }
    const isCore = group === '' || group === 'core';
    const place = isCore ? version : `${group}/${version}`;
    const found = resourceOfKind(place, kind);
    if (found !== undefined) return found;
    throw new UsageError(`no matches for kind "${kind}" in version "${place}"`);
  });
  return named.length > 0 ? named
    : KINDS.flatMap(([version, kind]) => resourceOfKind(version, kind) ?? []);
}

function placesOf(
  resources: readonly Resource[],
  spaces: readonly string[],
): readonly {
  readonly resource: Resource;
  readonly namespace?: string;
}[] {
  return [
    ...spaces.flatMap((namespace) => resources
      .filter(({ namespaced }) => namespaced)
      .map((resource) => ({ resource, namespace }))),
    ...resources.filter(({ namespaced }) => !namespaced)
      .map((resource) => ({ resource })),
  ];
}
