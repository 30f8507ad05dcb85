// Creates the PVCs that a StatefulSet's Pods need, and sets their
// ownerReferences according to the retention policy.
// Upstream: pkg/controller/statefulset/stateful_pod_control.go. The writes
// match upstream's.

import type { Process } from '../../../kernel/process.ts';
import type * as appsv1 from '../../../machinery/api/appsv1.ts';
import { defined } from '../../../machinery/api/defined.ts';
import { isEqual } from '../../../machinery/api/equal.ts';
import { ApiError, isAlreadyExists, isApiError }
  from '../../../machinery/api/errors.ts';
import type { OwnerReference } from '../../../machinery/api/meta.ts';
import { ownerReferenceTo } from '../../../machinery/api/owners.ts';
import { isTerminating } from '../../../machinery/api/pods.ts';
import { persistentvolumeclaims } from '../../../machinery/api/resource.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import type { ComponentContext }
  from '../../../machinery/contract/component.ts';
import type { Informer } from '../../../machinery/cache/informer.ts';
import { claimsFor, isInRange } from './pods.ts';

type StatefulSet = appsv1.StatefulSet;
type Claim = v1.PersistentVolumeClaim;

export class Claims {
  readonly #ctx: ComponentContext;
  /** The PVC informer, created when the first StatefulSet with
   *  volumeClaimTemplates appears. */
  #informer: Informer<Claim> | undefined;

  constructor(ctx: ComponentContext) {
    this.#ctx = ctx;
  }

  /** Waits for the PVC informer to sync. Call this before any other method. */
  *synced({ spec }: StatefulSet): Process {
    if (spec.volumeClaimTemplates === undefined) return;
    this.#informer ??= this.#ctx.informer(persistentvolumeclaims);
    yield* this.#informer.synced;
  }

  #of(set: StatefulSet, pod: string): readonly Claim[] {
    const { namespace } = set.metadata;
    return claimsFor(set, pod).flatMap(({ metadata: { name } }) =>
      this.#informer!.get(`${namespace}/${name}`) ?? []);
  }

  /** Creates a Pod's missing PVCs. Throws if one of its PVCs is being deleted,
   *  so that the sync is retried. */
  *provide(set: StatefulSet, pod: string): Process {
    for (const claim of claimsFor(set, pod)) {
      const { name, namespace } = claim.metadata;
      const found = this.#informer!.get(`${namespace}/${name}`);
      if (found === undefined) yield* this.#create(set, pod, claim);
      else if (isTerminating(found)) {
        throw new ApiError('Conflict', `pvc ${name} is being deleted`);
      }
    }
  }

  *#create(
    set: StatefulSet,
    pod: string,
    claim: ReturnType<typeof claimsFor>[number],
  ): Process {
    const { events } = this.#ctx.client;
    const { name } = claim.metadata;
    const where = `StatefulSet ${set.metadata.name}`;
    try {
      yield* this.#ctx.client.resource(persistentvolumeclaims).create(claim);
    } catch (error) {
      // An earlier sync created the PVC, and the informer has not seen it yet.
      if (isAlreadyExists(error)) return;
      if (isApiError(error)) {
        events.event(set, 'Warning', 'FailedCreate', `Create Claim ${name} for `
          + `Pod ${pod} in ${where} failed error: ${error.message}`);
      }
      throw error;
    }
    events.event(set, 'Normal', 'SuccessfulCreate',
      `Create Claim ${name} Pod ${pod} in ${where} success`);
  }

  /** Whether one of the Pod's PVCs is still owned by an earlier Pod of the same
   *  name, and so is about to be garbage collected. */
  isStale(set: StatefulSet, pod: string): boolean {
    const { whenScaled } = set.spec.persistentVolumeClaimRetentionPolicy ?? {};
    return whenScaled === 'Delete' && this.#of(set, pod).some((claim) =>
      claim.metadata.ownerReferences?.some(({ kind, name }) =>
        kind === 'Pod' && name === pod));
  }

  /** Updates the ownerReferences of a Pod's PVCs to match the retention policy.
   *  Returns whether any changed. */
  *keepOwners(set: StatefulSet, pod: v1.Pod): Process<boolean> {
    let hasChanged = false;
    for (const claim of this.#of(set, pod.metadata.name)) {
      const ownerReferences = ownersOf(set, pod, claim);
      if (ownerReferences === undefined) continue;
      hasChanged = true;
      const metadata = defined({
        ...claim.metadata,
        ownerReferences: ownerReferences.length > 0
          ? ownerReferences : undefined,
      }) as Claim['metadata'];
      yield* this.#ctx.client.resource(persistentvolumeclaims)
        .update({ ...claim, metadata });
    }
    return hasChanged;
  }
}

/** Returns a PVC's new ownerReferences, or undefined if they need no change. */
function ownersOf(
  set: StatefulSet,
  pod: v1.Pod,
  { metadata: { ownerReferences: present = [] } }: Claim,
): readonly OwnerReference[] | undefined {
  const ours = [set, pod].map(ownerReferenceTo);
  const isNamed = (ref: OwnerReference): boolean => ours.some((own) =>
    own.kind === ref.kind && own.name === ref.name);
  // A PVC whose owner no longer exists is about to be garbage collected.
  const isStale = present.some((ref) => isNamed(ref)
    && !ours.some(({ uid }) => uid === ref.uid));
  if (isStale) return undefined;
  const others = present.filter((ref) => !isNamed(ref));
  const { whenDeleted, whenScaled }
    = set.spec.persistentVolumeClaimRetentionPolicy ?? {};
  const isSurplus = !isInRange(set, pod);
  const owner = isSurplus && whenScaled === 'Delete' ? ours[1]
    : whenDeleted === 'Delete' ? ours[0] : undefined;
  const hasController = others.some(({ controller }) => controller);
  const wanted = owner === undefined || hasController
    ? others : [...others, owner];
  return isEqual(wanted, present) ? undefined : wanted;
}
