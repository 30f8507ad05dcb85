// The API writes that bind and unbind PersistentVolumes and PVCs. Each
// successful write is visible in the local cache immediately.
// Upstream: the update functions of
// pkg/controller/volume/persistentvolume/pv_controller.go. The writes and their
// order match upstream's.

import type { Process } from '../../../kernel/process.ts';
import { AssumeCache } from '../../../machinery/cache/assume-cache.ts';
import { isEqual } from '../../../machinery/api/equal.ts';
import { persistentvolumeclaims, persistentvolumes }
  from '../../../machinery/api/resource.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import type { ComponentContext }
  from '../../../machinery/contract/component.ts';
import type { Informer } from '../../../machinery/cache/informer.ts';
import { BIND_COMPLETED, BOUND_BY_CONTROLLER, givenTo }
  from '../../../machinery/volumes/claim-matching.ts';

export interface Informers {
  readonly volumes: Informer<v1.PersistentVolume>;
  readonly claims: Informer<v1.PersistentVolumeClaim>;
}

export class BindingWriter {
  readonly volumes: AssumeCache<v1.PersistentVolume>;
  readonly claims: AssumeCache<v1.PersistentVolumeClaim>;
  readonly #ctx: ComponentContext;

  constructor(ctx: ComponentContext, { volumes, claims }: Informers) {
    this.#ctx = ctx;
    this.volumes = new AssumeCache(volumes);
    this.claims = new AssumeCache(claims);
  }

  // #region bind
  /** Binds a volume and a PVC to each other. It is safe to interrupt this at
   *  any point, because the next sync resumes where it stopped. */
  *bind(
    volume: v1.PersistentVolume,
    claim: v1.PersistentVolumeClaim,
  ): Process {
    const given = givenTo(volume, claim);
    const owned = given === volume ? volume : yield* this.#putVolume(given);
    yield* this.setVolumePhase(owned, 'Bound');
    const pointed = yield* this.#pointTo(owned.metadata.name, claim);
    yield* this.setClaimPhase(pointed, 'Bound', owned);
  }
  // #endregion bind

  *#pointTo(
    volumeName: string,
    claim: v1.PersistentVolumeClaim,
  ): Process<v1.PersistentVolumeClaim> {
    const { metadata, spec } = claim;
    const isOurs = spec.volumeName !== volumeName;
    const annotations = {
      ...metadata.annotations,
      ...isOurs && { [BOUND_BY_CONTROLLER]: 'yes' },
      [BIND_COMPLETED]: 'yes',
    };
    if (!isOurs && isEqual(annotations, metadata.annotations)) return claim;
    return yield* this.putClaim({
      ...claim,
      metadata: { ...metadata, annotations },
      spec: { ...spec, volumeName },
    });
  }

  /** Undoes a binding. If a user reserved the volume for a PVC, the volume
   *  stays reserved for a PVC of that name. */
  *unbind(volume: v1.PersistentVolume): Process {
    const { metadata, spec: { claimRef, ...spec } } = volume;
    const { [BOUND_BY_CONTROLLER]: isOurs, ...annotations }
      = metadata.annotations ?? {};
    const { kind, namespace, name } = claimRef ?? {};
    const free = isOurs === undefined
      ? { ...volume, spec: { ...spec, claimRef: { kind, namespace, name } } }
      : { ...volume, metadata: { ...metadata, annotations }, spec };
    yield* this.setVolumePhase(yield* this.#putVolume(free), 'Available');
  }

  *setVolumePhase(
    volume: v1.PersistentVolume,
    phase: string,
    message?: string,
  ): Process {
    if (volume.status.phase === phase) return;
    const client = this.#ctx.client.resource(persistentvolumes);
    const status = {
      phase,
      ...message !== undefined && { message },
      lastPhaseTransitionTime: this.#ctx.clock.date(),
    };
    this.volumes.put(yield* client.updateStatus({ ...volume, status }));
  }

  *setClaimPhase(
    claim: v1.PersistentVolumeClaim,
    phase: string,
    volume?: v1.PersistentVolume,
  ): Process {
    if (claim.status.phase === phase) return;
    const client = this.#ctx.client.resource(persistentvolumeclaims);
    const { accessModes, capacity } = volume?.spec ?? {};
    const status = {
      phase,
      ...volume !== undefined && { accessModes, capacity },
    } as v1.PersistentVolumeClaimStatus;
    this.claims.put(yield* client.updateStatus({ ...claim, status }));
  }

  *putClaim(
    claim: v1.PersistentVolumeClaim,
  ): Process<v1.PersistentVolumeClaim> {
    const client = this.#ctx.client.resource(persistentvolumeclaims);
    const written = yield* client.update(claim);
    this.claims.put(written);
    return written;
  }

  *#putVolume(volume: v1.PersistentVolume): Process<v1.PersistentVolume> {
    const client = this.#ctx.client.resource(persistentvolumes);
    const written = yield* client.update(volume);
    this.volumes.put(written);
    return written;
  }
}
