// The core v1 Event kind: human-readable notes about objects, which expire
// after an hour.
// Upstream: pkg/registry/core/event and printEvent.

import type { Millis } from '../../../kernel/time.ts';
import { events } from '../../../machinery/api/resource.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import { age, columns } from '../printing/index.ts';
import type { Cell } from '../printing/index.ts';
import { checkCoreEvent } from '../validation/event.ts';
import { defineKind } from './kind.ts';

/** Settings shared by Events in the core and events.k8s.io groups. */
export const COMMON = {
  prefix: '/registry/events/',
  selectableFields: [
    'involvedObject.kind', 'involvedObject.namespace', 'involvedObject.name',
    'involvedObject.uid', 'involvedObject.apiVersion',
    'involvedObject.resourceVersion', 'involvedObject.fieldPath', 'reason',
    'reportingComponent', 'source', 'type',
  ],
  printer: {
    columns: columns(
      'Last Seen', 'Type', 'Reason', 'Object', 'Subobject+', 'Source+',
      'Message', 'First Seen+', 'Count+', 'Name+',
    ),
    cells: eventCells,
  },
  allowsCreateOnUpdate: true,
  ttlSeconds: 3_600,
  ignoresOwners: true,
} as const;

export const event = defineKind<v1.Event>({
  ...COMMON,
  resource: events,
  structs: `
Event: metadata !ObjectMeta, involvedObject !ObjectReference, reason string,
  message string, source !EventSource, firstTimestamp !time,
  lastTimestamp !time, count int32, type string, eventTime !microTime,
  series *EventSeries, action string, related *ObjectReference,
  reportingComponent !string, reportingInstance !string
EventSource: component string, host string
EventSeries: count int32, lastObservedTime !microTime
`,
  validation: { body: checkCoreEvent, hasOwnMeta: true },
});

function eventCells(event: v1.Event, now: Millis): readonly Cell[] {
  const { involvedObject, series, source } = event;
  const first = event.firstTimestamp || event.eventTime;
  const last = series?.lastObservedTime || event.lastTimestamp || first;
  const { kind = '', name, fieldPath = '' } = involvedObject;
  const component = source?.component || event.reportingComponent;
  const host = source?.component ? source.host : event.reportingInstance;
  return [
    age(last, now),
    event.type ?? '',
    event.reason ?? '',
    name ? `${kind.toLowerCase()}/${name}` : kind.toLowerCase(),
    fieldPath,
    [component, host].filter(Boolean).join(', '),
    (event.message ?? '').trim(),
    age(first, now),
    series?.count ?? (event.count || 1),
    event.metadata.name,
  ];
}
