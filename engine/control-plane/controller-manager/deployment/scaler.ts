// Changes of a ReplicaSet's size, with the Event that says so.
// Upstream: pkg/controller/deployment/sync.go. Same.

import type { Process } from '../../../kernel/process.ts';
import type { Client } from '../../../machinery/contract/component.ts';
import type * as appsv1 from '../../../machinery/api/appsv1.ts';
import { DESIRED_REPLICAS, MAX_REPLICAS }
  from '../../../machinery/api/well-known.ts';
import { boundsOf, inOrderOfAge, sizeAnnotations, specReplicas }
  from './sets.ts';
import type { Sets } from './sets.ts';

export class DeploymentScaler {
  readonly #client: Client;

  constructor(client: Client) {
    this.#client = client;
  }

  /** Gives the set as it is then. */
  *scale(
    deployment: appsv1.Deployment,
    set: appsv1.ReplicaSet,
    to: number,
  ): Process<appsv1.ReplicaSet> {
    const from = set.spec.replicas ?? 1;
    const sizes = sizeAnnotations(deployment);
    const known = set.metadata.annotations ?? {};
    const isNoted = known[DESIRED_REPLICAS] === sizes[DESIRED_REPLICAS]
      && known[MAX_REPLICAS] === sizes[MAX_REPLICAS];
    if (from === to && (isNoted || to === 0)) return set;
    const scaled = yield* this.#client.replicaSets.update({
      ...set,
      metadata: { ...set.metadata, annotations: { ...known, ...sizes } },
      spec: { ...set.spec, replicas: to },
    });
    if (from === to) return scaled;
    const way = to > from ? 'up' : 'down';
    this.#client.events.event(deployment, 'Normal', 'ScalingReplicaSet',
      `Scaled ${way} replica set ${set.metadata.name} from ${from} to ${to}`);
    return scaled;
  }

  /** Writes several sizes of each set, one after the other. */
  *scaleAll(
    deployment: appsv1.Deployment,
    sets: Sets,
    all: readonly (readonly number[])[],
  ): Process<Sets> {
    const scaled = [...sets];
    for (const sizes of all) {
      for (const [i, size] of sizes.entries()) {
        const set = scaled[i]!;
        if (size === set.spec.replicas) continue;
        scaled[i] = yield* this.scale(deployment, set, size);
      }
    }
    return scaled;
  }

  /** A new number of replicas while nothing rolls, or in the middle of it:
   *  then every set gets its share. */
  *resize(
    deployment: appsv1.Deployment,
    sets: Sets,
    newSet: appsv1.ReplicaSet | undefined,
  ): Process {
    const replicas = deployment.spec.replicas ?? 1;
    const active = sets.filter(({ spec }) => (spec.replicas ?? 1) > 0);
    const only = active.length <= 1
      ? active[0] ?? newSet ?? inOrderOfAge(sets).at(-1) : undefined;
    if (only !== undefined) {
      yield* this.scale(deployment, only, replicas);
    } else if (newSet !== undefined && isSaturated(deployment, newSet)) {
      for (const set of active) {
        if (set !== newSet) yield* this.scale(deployment, set, 0);
      }
    } else yield* this.#share(deployment, active);
  }

  *#share(deployment: appsv1.Deployment, active: Sets): Process {
    const replicas = deployment.spec.replicas ?? 1;
    const most = replicas === 0 ? 0 : replicas + boundsOf(deployment).maxSurge;
    const total = specReplicas(active);
    const sizes = shares(active, most - total, most);
    for (const [set, size] of sizes) yield* this.scale(deployment, set, size);
  }
}

/** The larger a set, the more of the change it takes; the first in order
 *  takes what rounding leaves. Of equal ones the newer grows first, and the
 *  older shrinks first. */
function shares(
  active: Sets,
  change: number,
  most: number,
): Map<appsv1.ReplicaSet, number> {
  const up = change > 0;
  const byAge = inOrderOfAge(active);
  const ordered = (up ? byAge.reverse() : byAge).sort((a, b) =>
    (b.spec.replicas ?? 1) - (a.spec.replicas ?? 1));
  const sizes = new Map<appsv1.ReplicaSet, number>();
  let added = 0;
  for (const set of ordered) {
    const size = set.spec.replicas ?? 1;
    const before = Number(set.metadata.annotations?.[MAX_REPLICAS]) || most;
    const fair = Math.round((size * most) / before) - size;
    const rest = change - added;
    const share = up
      ? Math.min(Math.max(0, fair), rest) : Math.max(Math.min(0, fair), rest);
    sizes.set(set, size + share);
    added += share;
  }
  const [first] = ordered;
  if (first !== undefined) {
    sizes.set(first, Math.max(0, sizes.get(first)! + change - added));
  }
  return sizes;
}

function isSaturated(
  { spec }: appsv1.Deployment,
  set: appsv1.ReplicaSet,
): boolean {
  const replicas = spec.replicas ?? 1;
  return (set.spec.replicas ?? 1) === replicas
    && Number(set.metadata.annotations?.[DESIRED_REPLICAS]) === replicas
    && (set.status?.availableReplicas ?? 0) === replicas;
}
