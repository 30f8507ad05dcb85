// Admission for PVCs and PersistentVolumes. A PVC without a StorageClass gets
// the default one, and both kinds get a finalizer that protects them while in
// use. A PVC may be expanded only if its class allows it.
// Upstream: plugin/pkg/admission/storage/{storageclass/setdefault,
// storageobjectinuseprotection,persistentvolume/resize}.

import type { ApiObject } from '../../../machinery/api/meta.ts';
import { compareQuantities } from '../../../machinery/api/quantity.ts';
import {
  persistentvolumeclaims, persistentvolumes, storageclasses,
} from '../../../machinery/api/resource.ts';
import type { StorageClass } from '../../../machinery/api/storagev1.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import {
  classNameOf, defaultClassOf, namesClass, PROTECTION, storageOf,
} from '../../../machinery/volumes/claim-matching.ts';
import { refuse, withSpec } from './request.ts';
import type { AdmissionReads, AdmissionRequest, Plugin } from './request.ts';

export const storageAdmission: Plugin = {
  mutate(object, request, reads) {
    const { resource, verb, subresource } = request;
    if (verb !== 'create' || subresource !== undefined) return object;
    if (resource === persistentvolumes) return keep(object, request);
    if (resource !== persistentvolumeclaims) return object;
    return keep(withClass(object as v1.PersistentVolumeClaim, reads), request);
  },
  check(request, reads, object) {
    const { resource, verb, subresource, old } = request;
    if (resource !== persistentvolumeclaims || verb !== 'update') return;
    if (subresource !== undefined) return;
    const [claim, before] = [object, old] as v1.PersistentVolumeClaim[];
    if (!isLarger(claim!, before!) || mayGrow(claim!, before!, reads)) return;
    throw refuse(request, 'only dynamically provisioned pvc can be resized and '
      + 'the storageclass that provisions the pvc must support resize');
  },
};

function isLarger(
  { spec }: v1.PersistentVolumeClaim,
  { spec: before }: v1.PersistentVolumeClaim,
): boolean {
  return compareQuantities(storageOf(spec.resources?.requests),
    storageOf(before.resources?.requests)) > 0;
}

function mayGrow(
  claim: v1.PersistentVolumeClaim,
  before: v1.PersistentVolumeClaim,
  reads: AdmissionReads,
): boolean {
  const name = classNameOf(claim);
  if (name === '' || name !== classNameOf(before)) return false;
  const found = reads.get(storageclasses, name) as StorageClass | undefined;
  return found?.allowVolumeExpansion === true;
}

function withClass(
  claim: v1.PersistentVolumeClaim,
  reads: AdmissionReads,
): v1.PersistentVolumeClaim {
  if (namesClass(claim)) return claim;
  const classes = reads.list(storageclasses) as readonly StorageClass[];
  const found = defaultClassOf(classes);
  if (found === undefined) return claim;
  const storageClassName = found.metadata.name;
  return withSpec(claim, { ...claim.spec, storageClassName });
}

function keep(
  object: ApiObject,
  { resource }: Pick<AdmissionRequest, 'resource'>,
): ApiObject {
  const { finalizers = [] } = object.metadata;
  const own = PROTECTION[resource.resource]!;
  if (finalizers.includes(own)) return object;
  return {
    ...object,
    metadata: { ...object.metadata, finalizers: [...finalizers, own] },
  };
}
