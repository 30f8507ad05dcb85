// Prints the Events section at the end of `kubectl describe` output.
// Upstream: pkg/describe DescribeEvents and searchEvents. The output matches
// kubectl's. Events from the same second keep the server's order, which
// upstream leaves unspecified.

import type { Process } from '../../kernel/process.ts';
import type { ApiObject } from '../../machinery/api/meta.ts';
import { events } from '../../machinery/api/resource.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import type { DescribeContext } from './describer.ts';
import { since } from './format-values.ts';
import type { TabWriter } from './tab-writer.ts';

export function* writeEvents(
  sheet: TabWriter,
  kind: string,
  { metadata: { name, namespace = '', uid } }: ApiObject,
  { client, now }: DescribeContext,
): Process {
  const found: v1.Event[] = [];
  // The kubelet records Node events with the node's name in place of its UID.
  for (const id of kind === 'Node' ? [uid, name] : [uid]) {
    const fields = [
      `involvedObject.name=${name}`, `involvedObject.namespace=${namespace}`,
      `involvedObject.uid=${id}`,
      ...(kind === 'Pod' ? [] : [`involvedObject.kind=${kind}`]),
    ];
    const { items } = yield* client.resource<v1.Event>(events).list({
      fieldSelector: fields.join(','),
      ...(namespace === '' ? {} : { namespace }),
    });
    found.push(...items);
  }
  if (found.length === 0) return sheet.field('Events', '<none>');
  sheet.cut();
  sheet.line(0, 'Events:');
  sheet.table(1, ['Type', 'Reason', 'Age', 'From', 'Message'],
    inOrder(found).map((event) => row(event, now)),
    ['----', '------', '----', '----', '-------']);
}

function inOrder(found: readonly v1.Event[]): readonly v1.Event[] {
  const last = ({ lastTimestamp }: v1.Event): string => lastTimestamp ?? '';
  return found.toSorted((a, b) =>
    (last(a) < last(b) ? -1 : last(a) > last(b) ? 1 : 0));
}

function row(event: v1.Event, now: number): readonly string[] {
  const { involvedObject: { fieldPath = '' } } = event;
  const message = (event.message ?? '').trim();
  return [
    event.type ?? '', event.reason ?? '', eventAge(event, now),
    event.source?.component || event.reportingComponent || '',
    fieldPath === '' ? message : `${fieldPath}: ${message}`,
  ];
}

/** Formats an Event's age: '27s', or '15s (x16 over 21s)' if it repeated. */
export function eventAge(event: v1.Event, now: number): string {
  const first = since(event.eventTime || event.firstTimestamp, now);
  const { series, count = 0 } = event;
  if (series !== undefined) {
    const last = since(series.lastObservedTime, now);
    return `${last} (x${series.count ?? 0} over ${first})`;
  }
  if (count <= 1) return first;
  return `${since(event.lastTimestamp, now)} (x${count} over ${first})`;
}
