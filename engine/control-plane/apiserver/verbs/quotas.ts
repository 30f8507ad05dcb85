// Charges a new object to its namespace's ResourceQuotas before it is stored.
// All quotas are checked first, and then each one's usage is updated.
// Upstream: apiserver/pkg/admission/plugin/resourcequota/controller.go. The
// writes match upstream's, but requests are not batched.

import type { Process } from '../../../kernel/process.ts';
import { isTerminating } from '../../../machinery/api/pods.ts';
import { resourcequotas } from '../../../machinery/api/resource.ts';
import type { ApiObject } from '../../../machinery/api/meta.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import type { AdmissionRequest } from '../admission/index.ts';
import { charged } from '../admission/resource-quota.ts';
import { isDryRun, outcome, put, readLatest } from './registry.ts';
import type { Registry, Target } from './registry.ts';

export function* chargeQuotas(
  registry: Registry,
  target: Target,
  request: AdmissionRequest,
  object: ApiObject,
): Process {
  const { namespace, kind: { resource } } = target;
  if (namespace === undefined || resource === resourcequotas) return;
  const all = registry.reads.list(resourcequotas, namespace);
  const quotas = all.filter((quota) => !isTerminating(quota)) as unknown as
    readonly v1.ResourceQuota[];
  for (const quota of quotas) charged(quota, request, object);
  if (isDryRun(target)) return;
  const kind = registry.kinds.of(resourcequotas);
  for (const { metadata: { name } } of quotas) {
    const own: Target = {
      ...target, kind, name, user: registry.self, verb: 'update',
      subresource: 'status',
    };
    let old = yield* readLatest(registry, kind, namespace, name);
    while (old !== undefined) {
      const next = charged(old as v1.ResourceQuota, request, object);
      if (next === old) break;
      const write = { target: own, name, old };
      const written = outcome(yield* put(registry, write, next));
      if (written.ok) break;
      old = written.found;
    }
  }
}
