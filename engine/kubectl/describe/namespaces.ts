// `kubectl describe` output for Namespaces, ResourceQuotas and LimitRanges.
// Upstream: pkg/describe. The lines and their order match kubectl's.

import { limitranges, resourcequotas } from '../../machinery/api/resource.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import type { Describer } from './describer.ts';
import { longTime, writeLabels, writeName } from './format-values.ts';
import type { TabWriter } from './tab-writer.ts';

const SCOPES: Readonly<Record<string, string>> = {
  Terminating: 'Matches all pods that have an active deadline. These pods have '
    + 'a limited lifespan on a node before being actively terminated by the '
    + 'system.',
  NotTerminating: 'Matches all pods that do not have an active deadline. These '
    + 'pods usually include long running pods whose container command is not '
    + 'expected to terminate.',
  BestEffort: 'Matches all pods that do not have resource requirements set. '
    + 'These pods have a best effort quality of service.',
  NotBestEffort: 'Matches all pods that have at least one resource requirement '
    + 'set. These pods have a burstable or guaranteed quality of service.',
};
const LIMITS = ['Type', 'Resource', 'Min', 'Max', 'Default Request',
  'Default Limit', 'Max Limit/Request Ratio'];

export const namespace: Describer<v1.Namespace> = {
  hasNoEvents: true,
  *write(sheet, object, { client }) {
    const { metadata: { name }, status } = object;
    sheet.field('Name', name);
    writeLabels(sheet, object);
    sheet.field('Status', status?.phase ?? '');
    const { conditions = [] } = status ?? {};
    if (conditions.length > 0) {
      sheet.line(0, 'Conditions:');
      sheet.table(1, ['Type', 'Status', 'LastTransitionTime', 'Reason',
        'Message'], conditions.map((each) => [
        each.type, each.status, longTime(each.lastTransitionTime),
        each.reason ?? '', each.message ?? '',
      ]));
    }
    const quotas = yield* client.resource(resourcequotas)
      .list({ namespace: name });
    sheet.line(0, '');
    writeQuotas(sheet, quotas.items);
    const ranges = yield* client.resource(limitranges)
      .list({ namespace: name });
    sheet.line(0, '');
    if (ranges.items.length === 0) {
      return sheet.line(0, 'No LimitRange resource.');
    }
    sheet.line(0, 'Resource Limits');
    const rows = [LIMITS, rulesBelow(LIMITS), ...ranges.items.flatMap(limits)];
    for (const [type, ...cells] of rows) sheet.line(0, ` ${type}`, ...cells);
  },
};

function rulesBelow(head: readonly string[]): string[] {
  return head.map((word) => '-'.repeat(word.length));
}

function writeQuotas(
  sheet: TabWriter,
  quotas: readonly v1.ResourceQuota[],
): void {
  if (quotas.length === 0) return sheet.line(0, 'No resource quota.');
  sheet.line(0, 'Resource Quotas');
  for (const quota of quotas) {
    sheet.field('Name', quota.metadata.name, 1);
    writeScopes(sheet, quota, 1, '* ');
    sheet.table(1, ['Resource', 'Used', 'Hard'], amounts(quota),
      ['--------', '---', '---']);
  }
}

function writeScopes(
  sheet: TabWriter,
  { spec: { scopes = [] } }: v1.ResourceQuota,
  level: number,
  dot: string,
): void {
  if (scopes.length === 0) return;
  const sorted = scopes.toSorted();
  sheet.field('Scopes', sorted.join(', '), level);
  for (const scope of sorted) {
    const text = SCOPES[scope];
    if (text !== undefined) sheet.line(level, `${dot}${text}`);
  }
}

function amounts({ status }: v1.ResourceQuota): readonly string[][] {
  const { hard = {}, used = {} } = status ?? {};
  return Object.keys(hard).sort().map((name) =>
    [name, used[name] ?? '0', hard[name]!]);
}

export const resourceQuota: Describer<v1.ResourceQuota> = {
  hasNoEvents: true,
  write(sheet, object) {
    writeName(sheet, object);
    writeScopes(sheet, object, 0, ' * ');
    sheet.table(0, ['Resource', 'Used', 'Hard'], amounts(object));
  },
};

export const limitRange: Describer<v1.LimitRange> = {
  hasNoEvents: true,
  write(sheet, object) {
    writeName(sheet, object);
    sheet.table(0, LIMITS, limits(object), rulesBelow(LIMITS));
  },
};

/** Returns one row per limit type and resource, with '-' for unset values. */
function limits({ spec: { limits: items = [] } }: v1.LimitRange): string[][] {
  return items.flatMap((item) => {
    const columns = [item.min, item.max, item.defaultRequest, item.default,
      item.maxLimitRequestRatio];
    const names = new Set(columns.flatMap((each) => Object.keys(each ?? {})));
    return [...names].sort().map((name) =>
      [item.type, name, ...columns.map((each) => each?.[name] ?? '-')]);
  });
}
