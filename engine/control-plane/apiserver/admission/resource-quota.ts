// ResourceQuota admission: checks that a new object fits in its namespace's
// quota and computes the new usage, which verbs/quotas.ts then stores.
// Upstream: apiserver/pkg/admission/plugin/resourcequota. The messages match
// upstream's. Unlike upstream, updates to an object are not charged to the
// quota during admission. The quota controller counts them when it next
// recalculates usage.

import type { ApiObject, ResourceList } from '../../../machinery/api/meta.ts';
import { compareQuantities } from '../../../machinery/api/quantity.ts';
import { pods } from '../../../machinery/api/resource.ts';
import { addUsage, isCounted, usageOf }
  from '../../../machinery/api/quota-usage.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import { refuse } from './request.ts';
import type { AdmissionRequest } from './request.ts';

/** Returns the quota with the object's usage added. A quota that does not track
 *  the object is returned unchanged. Throws Forbidden if the quota would be
 *  exceeded. */
export function charged(
  quota: v1.ResourceQuota,
  request: AdmissionRequest,
  object: ApiObject,
): v1.ResourceQuota {
  const { resource } = request;
  if (!isCounted(quota, resource, object)) return quota;
  const { name } = quota.metadata;
  const { status: { hard = {}, used = {} }, spec } = quota;
  const named = Object.keys(spec.hard ?? {});
  const why = (text: string) => refuse({ ...request, object }, text);
  if (resource === pods) {
    const missing = missingIn(object as v1.Pod, named);
    if (missing !== '') {
      throw why(`failed quota: ${name}: must specify ${missing}`);
    }
  }
  const all = usageOf(resource, object);
  const asked = only(all, named.filter((each) => all[each] !== undefined));
  const names = Object.keys(asked).sort();
  if (names.length === 0) return quota;
  const unknown = names.filter((each) => used[each] === undefined);
  if (unknown.length > 0) {
    throw why(`status unknown for quota: ${name}, resources: `
      + unknown.join(','));
  }
  const next = addUsage(used, asked);
  const over = names.filter((each) =>
    compareQuantities(next[each]!, hard[each] ?? '0') > 0);
  if (over.length > 0) {
    throw why(`exceeded quota: ${name}, requested: ${shown(asked, over)}, `
      + `used: ${shown(used, over)}, limited: ${shown(hard, over)}`);
  }
  return { ...quota, status: { ...quota.status, used: next } };
}

function only(list: ResourceList, names: readonly string[]): ResourceList {
  return Object.fromEntries(names.map((name) => [name, list[name]!]));
}

function shown(list: ResourceList, names: readonly string[]): string {
  return names.map((name) => `${name}=${list[name]}`).join(',');
}

/** Lists the containers that omit a CPU or memory request or limit that the
 *  quota tracks. Returns '' if there are none. */
function missingIn({ spec }: v1.Pod, named: readonly string[]): string {
  const containers = [...spec.containers, ...spec.initContainers ?? []];
  return [...named].sort().flatMap((name) => {
    const [, of = 'requests', what] =
      /^(?:(requests|limits)\.)?(cpu|memory)$/.exec(name) ?? [];
    if (what === undefined) return [];
    const silent = containers.filter(({ resources }) =>
      resources?.[of as 'requests' | 'limits']?.[what] === undefined);
    return silent.length === 0 ? []
      : [`${name} for: ${silent.map((each) => each.name).join(',')}`];
  }).join('; ');
}
