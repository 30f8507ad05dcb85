// The Event kind of events.k8s.io/v1. It serves the same objects as the core
// Event kind and stores them in the core format.
// Upstream: pkg/apis/events/v1/conversion.go, which maps the fields in the same
// way.

import type * as eventsv1 from '../../../machinery/api/eventsv1.ts';
import type { ApiObject } from '../../../machinery/api/meta.ts';
import { events, eventsEvents } from '../../../machinery/api/resource.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import { rootOf } from '../schema/index.ts';
import { assemble } from '../validation/decode.ts';
import { checkNewEvent, checkNewEventUpdate } from '../validation/event.ts';
import { COMMON } from './event.ts';
import { defineKind } from './kind.ts';

export const eventsEvent = defineKind<eventsv1.Event>({
  ...COMMON,
  printer: {
    columns: COMMON.printer.columns,
    cells: (event, now) =>
      COMMON.printer.cells(toStoredEvent(event) as v1.Event, now),
  },
  resource: eventsEvents,
  structs: `
EventsEvent: metadata !ObjectMeta, eventTime !microTime,
  series *EventsEventSeries, reportingController string,
  reportingInstance string, action string, reason string,
  regarding !ObjectReference, related *ObjectReference, note string,
  type string, deprecatedSource !EventSource, deprecatedFirstTimestamp !time,
  deprecatedLastTimestamp !time, deprecatedCount int32
EventsEventSeries: count !int32, lastObservedTime !microTime
`,
  validation: {
    create: checkNewEvent, update: checkNewEventUpdate, hasOwnMeta: true,
  },
  toStored: toStoredEvent,
  fromStored: fromStoredEvent,
});

const CORE = rootOf(events)!;
const OTHER = rootOf(eventsEvents)!;

/** Converts an Event from events.k8s.io/v1 to core v1. */
function toStoredEvent(object: ApiObject): ApiObject {
  const event = object as eventsv1.Event;
  return assemble(CORE, {
    ...event,
    apiVersion: 'v1',
    involvedObject: event.regarding,
    message: event.note,
    source: event.deprecatedSource,
    firstTimestamp: event.deprecatedFirstTimestamp,
    lastTimestamp: event.deprecatedLastTimestamp,
    count: event.deprecatedCount,
    reportingComponent: event.reportingController,
  }) as unknown as v1.Event;
}

/** Caches converted Events, so that all events.k8s.io watchers share one
 *  copy. */
const SHOWN = new WeakMap<ApiObject, ApiObject>();

/** Converts an Event from core v1 to events.k8s.io/v1. */
function fromStoredEvent(object: ApiObject): ApiObject {
  let shown = SHOWN.get(object);
  if (shown === undefined) {
    shown = Object.freeze(converted(object as v1.Event));
    SHOWN.set(object, shown);
  }
  return shown;
}

function converted(event: v1.Event): ApiObject {
  return assemble(OTHER, {
    ...event,
    apiVersion: 'events.k8s.io/v1',
    regarding: event.involvedObject,
    note: event.message,
    deprecatedSource: event.source,
    deprecatedFirstTimestamp: event.firstTimestamp,
    deprecatedLastTimestamp: event.lastTimestamp,
    deprecatedCount: event.count,
    // Core v1 always serializes these two fields, but events.k8s.io/v1 omits
    // them when empty.
    reportingController: event.reportingComponent || undefined,
    reportingInstance: event.reportingInstance || undefined,
  }) as unknown as eventsv1.Event;
}
