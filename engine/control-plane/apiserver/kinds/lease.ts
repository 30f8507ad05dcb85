// The Lease kind, used for node heartbeats and leader election.
// Upstream: pkg/registry/coordination/lease and
// pkg/apis/coordination/validation.

import type { Lease, LeaseSpec }
  from '../../../machinery/api/coordinationv1.ts';
import { leases } from '../../../machinery/api/resource.ts';
import { age, columns } from '../printing/index.ts';
import { notNegative, struct, within } from '../validation/checks.ts';
import { checkMetaUpdate } from '../validation/meta.ts';
import { defineKind } from './kind.ts';

export const lease = defineKind<Lease>({
  resource: leases,
  structs: `
Lease: metadata !ObjectMeta, spec !LeaseSpec
LeaseSpec: holderIdentity *string, leaseDurationSeconds *int32,
  acquireTime *microTime, renewTime *microTime, leaseTransitions *int32,
  strategy *CoordinatedLeaseStrategy, preferredHolder *string
`,
  validation: {
    metaUpdate: checkMetaUpdate,
    body: struct<Lease>({
      spec: struct<LeaseSpec>({
        leaseDurationSeconds: within(1, Infinity, 'must be greater than 0'),
        leaseTransitions: notNegative,
      }),
    }),
  },
  printer: {
    columns: columns('Name', 'Holder', 'Age'),
    cells: ({ metadata, spec }, now) => [
      metadata.name,
      spec?.holderIdentity ?? '',
      age(metadata.creationTimestamp, now),
    ],
  },
  allowsCreateOnUpdate: true,
  requiresVersion: true,
});
