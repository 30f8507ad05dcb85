// The revisions of a workload: a Deployment's ReplicaSets, and the
// ControllerRevisions of a DaemonSet or a StatefulSet.
// Upstream: kubectl/pkg/polymorphichelpers/history.go. The behavior matches
// kubectl's.

import type { Process } from '../../kernel/process.ts';
import type * as appsv1 from '../../machinery/api/appsv1.ts';
import type { ApiObject } from '../../machinery/api/meta.ts';
import { isOwnedBy } from '../../machinery/api/owners.ts';
import { controllerrevisions, replicasets }
  from '../../machinery/api/resource.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import { HASH_LABEL, REVISION } from '../../machinery/api/well-known.ts';
import type { Invocation } from '../invocation.ts';
import { foundIn } from '../read-objects.ts';
import type { FoundObject } from '../read-objects.ts';

export interface Revision {
  readonly number: number;
  readonly annotations: Readonly<Record<string, string>>;
  /** The Pod template. For a Deployment, it has the pod-template-hash label. */
  readonly template: v1.PodTemplateSpec;
  /** The ReplicaSet or ControllerRevision that stores this revision. */
  readonly kept: FoundObject;
}

/** Lists a workload's revisions, oldest first. */
export function* revisionsOf(
  { client }: Invocation,
  owner: ApiObject,
): Process<readonly Revision[]> {
  const namespace = owner.metadata.namespace!;
  const isDeployment = owner.kind === 'Deployment';
  const { items } = isDeployment ? yield* client.replicaSets.list({ namespace })
    : yield* client.resource(controllerrevisions).list({ namespace });
  const resource = isDeployment ? replicasets : controllerrevisions;
  return items.filter((item) => isOwnedBy(item, owner))
    .map((item) => ({
      ...isDeployment ? ofSet(item as appsv1.ReplicaSet)
        : ofRecord(item as appsv1.ControllerRevision),
      kept: foundIn(resource, item)[0]!,
    }))
    .sort((a, b) => a.number - b.number);
}

type Content = Omit<Revision, 'kept'>;

function ofSet({ metadata, spec }: appsv1.ReplicaSet): Content {
  const { annotations = {} } = metadata;
  const template = (spec.template ?? {}) as v1.PodTemplateSpec;
  return { number: Number(annotations[REVISION] ?? 0), annotations, template };
}

function ofRecord(
  { metadata: { annotations = {} }, revision, data }: appsv1.ControllerRevision,
): Content {
  const { spec } = data as {
    readonly spec: { readonly template: v1.PodTemplateSpec };
  };
  const template = without(spec.template, '$patch');
  return { number: revision, annotations, template };
}

/** Returns the template without the pod-template-hash label. */
export function ownersTemplate({ template }: Revision): v1.PodTemplateSpec {
  const { metadata = {} } = template;
  const labels = without(metadata.labels ?? {}, HASH_LABEL);
  return { ...template, metadata: { ...metadata, labels } };
}

function without<T extends object>(fields: T, name: string): T {
  return Object.fromEntries(Object.entries(fields)
    .filter(([key]) => key !== name)) as T;
}
