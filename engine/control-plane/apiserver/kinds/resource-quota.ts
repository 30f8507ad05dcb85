// The ResourceQuota kind: limits the total usage of a namespace.
// admission/resource-quota.ts enforces it.
// Upstream: pkg/registry/core/resourcequota, ValidateResourceQuota and
// printResourceQuota. The behavior matches upstream's for the fields that are
// simulated.

import { resourcequotas } from '../../../machinery/api/resource.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import { age, columns } from '../printing/index.ts';
import { immutable } from '../validation/checks.ts';
import { checkAmounts } from '../validation/resources.ts';
import { defineKind } from './kind.ts';
import { keepSpec, keepStatus } from './update-strategy.ts';

export const resourceQuota = defineKind<v1.ResourceQuota>({
  resource: resourcequotas,
  structs: `
ResourceQuota: metadata !ObjectMeta, spec !ResourceQuotaSpec,
  status !ResourceQuotaStatus
ResourceQuotaSpec: hard {}quantity, scopes []ResourceQuotaScope,
  scopeSelector *ScopeSelector
ScopeSelector: matchExpressions []ScopedResourceSelectorRequirement
ScopedResourceSelectorRequirement: scopeName !ResourceQuotaScope,
  operator !ScopeSelectorOperator, values []string
ResourceQuotaStatus: hard {}quantity, used {}quantity
`,
  validation: {
    isMetaRepeated: true,
    body: ({ spec }, at) => checkAmounts(spec.hard, at.at('spec').at('hard')),
    update: ({ spec }, old, at) => immutable(
      spec.scopes, old.spec.scopes, at.at('spec').at('scopes')),
    status({ status }, _old, at) {
      checkAmounts(status.hard, at.at('status').at('hard'));
      checkAmounts(status.used, at.at('status').at('used'));
    },
  },
  printer: {
    columns: columns('Name', 'Request', 'Limit', 'Age'),
    cells({ metadata, status }, now) {
      const { hard = {}, used = {} } = status;
      const shown = (isLimit: boolean): string => Object.keys(hard).sort()
        .filter((name) => name.startsWith('limits.') === isLimit)
        .map((name) => `${name}: ${used[name] ?? 0}/${hard[name]}`)
        .join(', ');
      return [
        metadata.name,
        shown(false),
        shown(true),
        age(metadata.creationTimestamp, now),
      ];
    },
  },
  subresources: ['status'],
  returnsDeleted: true,
  prepareForCreate: (object) => ({ ...object, status: {} }),
  prepareForUpdate: keepStatus,
  prepareForStatusUpdate: keepSpec,
});
