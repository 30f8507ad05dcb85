// The ServiceAccount kind: the identity that a Pod uses to call the API server.
// Upstream: pkg/registry/core/serviceaccount.

import { serviceaccounts } from '../../../machinery/api/resource.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import { age, columns } from '../printing/index.ts';
import { defineKind } from './kind.ts';

export const serviceAccount = defineKind<v1.ServiceAccount>({
  resource: serviceaccounts,
  structs: `
ServiceAccount: metadata !ObjectMeta, secrets []ObjectReference@name,
  imagePullSecrets []LocalObjectReference, automountServiceAccountToken *bool
`,
  validation: { isMetaRepeated: true },
  printer: {
    columns: columns('Name', 'Age'),
    cells: ({ metadata }, now) => [
      metadata.name, age(metadata.creationTimestamp, now),
    ],
  },
  subresources: ['token'],
  returnsDeleted: true,
});
