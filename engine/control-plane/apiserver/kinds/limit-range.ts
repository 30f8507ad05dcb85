// The LimitRange kind: resource bounds for each Pod, container or PVC in a
// namespace. admission/limit-ranger.ts enforces them.
// Upstream: pkg/registry/core/limitrange, pkg/apis/core/{v1,validation}. The
// behavior matches upstream's for the fields that are simulated.

import type { ResourceList } from '../../../machinery/api/meta.ts';
import { compareQuantities } from '../../../machinery/api/quantity.ts';
import { limitranges } from '../../../machinery/api/resource.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import { change } from '../defaulting/index.ts';
import { isRepeated } from '../validation/checks.ts';
import type { Place } from '../validation/place.ts';
import { defineKind } from './kind.ts';

/** The bounds in ascending order, each with the name that upstream's error
 *  messages use. */
const BOUNDS = [
  ['min', 'min'], ['defaultRequest', 'default request'],
  ['default', 'default'], ['max', 'max'],
] as const;

export const limitRange = defineKind<v1.LimitRange>({
  resource: limitranges,
  structs: `
LimitRange: metadata !ObjectMeta, spec !LimitRangeSpec
LimitRangeSpec: limits ![]LimitRangeItem
LimitRangeItem: type !LimitType, max {}quantity, min {}quantity,
  default {}quantity, defaultRequest {}quantity, maxLimitRequestRatio {}quantity
`,
  defaulting: { finishes: { LimitRangeItem: withDefaults } },
  validation: { isMetaRepeated: true, body: checkLimits },
});

/** Fills in the defaults of a LimitRange item of type Container. The default
 *  limit falls back to `max`. The default request falls back to the default
 *  limit, and then to `min`. */
function withDefaults(item: v1.LimitRangeItem): v1.LimitRangeItem {
  if (item.type !== 'Container') return item;
  const limits = over(item.max, item.default);
  return change('LimitRangeItem', item, {
    default: limits,
    defaultRequest: over(over(item.min, limits), item.defaultRequest),
  });
}

function over(
  first: ResourceList | undefined,
  second: ResourceList | undefined,
): ResourceList | undefined {
  if (first === undefined || second === undefined) return second ?? first;
  const all = Object.entries({ ...first, ...second });
  return Object.fromEntries(all.sort(([a], [b]) => (a < b ? -1 : 1)));
}

function checkLimits({ spec }: v1.LimitRange, at: Place): void {
  const types = new Set<string>();
  at.at('spec').at('limits').each(spec.limits, (item, place) => {
    if (isRepeated(item.type, types)) place.at('type').duplicate(item.type);
    for (const [index, [low, word]] of BOUNDS.entries()) {
      for (const [high, highWord] of BOUNDS.slice(index + 1)) {
        for (const [name, value] of Object.entries(item[low] ?? {})) {
          const limit = item[high]?.[name];
          if (limit === undefined || compareQuantities(value, limit) <= 0) {
            continue;
          }
          place.at(low).item(name).invalid(value, `${word} value ${value} is `
            + `greater than ${highWord} value ${limit}`);
        }
      }
    }
  });
}
