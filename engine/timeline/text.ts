// The timeline as text: a line an entry, fixed columns. What a golden holds.

import type { JournalEntry } from '../machinery/contract/journal.ts';
import { columnsOf } from './describe.ts';
import type { Columns } from './describe.ts';

export interface TextOptions {
  /** Only these; a prefix stands for all with it: 'kubelet'. */
  readonly actors?: readonly string[];
  /** Kinds and topics that are left out. Given, it replaces the default. */
  readonly hide?: readonly string[];
}

/** What is left out unless somebody asks for it. */
export const HIDDEN: readonly string[] = [
  'saw', 'cri', 'lease', 'heartbeat', 'request', 'setup', 'raft-log',
];

/** '' if there is nothing to show. */
export function timelineText(
  entries: readonly JournalEntry[],
  options: TextOptions = {},
): string {
  const rows = shownEntries(entries, options).map((entry) =>
    ({ t: timeText(entry.at / 1000), ...inOneLine(columnsOf(entry)) }));
  if (rows.length === 0) return '';
  const head = {
    t: 't', actor: 'actor', what: 'what', object: 'object', detail: 'detail',
  };
  return aligned([head, ...rows]);
}

/** Keeps a message in its row: line ends become spaces, and ESC becomes ^[ so
 *  that it cannot steer a terminal. */
function inOneLine(columns: Columns): Columns {
  const { actor, what, object, detail } = columns;
  if (!/\p{Cc}/u.test(actor + what + object + detail)) return columns;
  const plain = (text: string): string => text.replace(/\s+/g, ' ')
    .replace(/\p{Cc}/gu, (sign) =>
      `^${String.fromCharCode((sign.charCodeAt(0) + 64) & 127)}`);
  return {
    actor: plain(actor), what: plain(what), object: plain(object),
    detail: plain(detail),
  };
}

export function shownEntries(
  entries: readonly JournalEntry[],
  { actors = [], hide }: TextOptions,
): readonly JournalEntry[] {
  const hidden = new Set(hide === undefined || hide.length === 0
    ? HIDDEN : hide);
  // Nodes all write the same rules, so these are shown only where somebody asks
  // for kube-proxy by name; likewise the logs of etcd's members.
  if (actors.length === 0) hidden.add('rules').add('raft-log');
  return entries.filter((entry) => !topicsOf(entry).some((topic) =>
    hidden.has(topic)) && isAmong(columnsOf(entry).actor, actors));
}

function isAmong(actor: string, actors: readonly string[]): boolean {
  return actors.length === 0 || actors.some((wish) =>
    actor === wish || actor.startsWith(`${wish}/`));
}

/** Kinds that somebody writes again and again, though nothing has happened. */
const BEATS = new Set(['nodes', 'horizontalpodautoscalers.autoscaling']);

/** The names by which an entry can be hidden. */
export function topicsOf(entry: JournalEntry): readonly string[] {
  if (entry.kind === 'request') {
    // A refusal is part of the story; what went through is stored. To look
    // for something and not find it is no refusal.
    const { code, request: { verb } } = entry;
    const isAnswer = code !== 0 && (code < 400
      || (code === 404 && verb === 'get'));
    return isAnswer ? ['request'] : ['refusal'];
  }
  if (entry.kind === 'raft' && entry.change === 'log') {
    return ['raft', 'raft-log'];
  }
  if (entry.kind === 'cloud' && entry.op === 'listRoutes') {
    return ['cloud', 'heartbeat'];
  }
  if (entry.kind !== 'stored') return [entry.kind];
  const { resource, before, after } = entry;
  if (resource.startsWith('leases')) return ['stored', 'lease'];
  if (resource.startsWith('events')) return ['stored', 'event'];
  if (resource === 'serviceaccounts' || resource === 'configmaps') {
    return isSetup(entry.key) ? ['stored', 'setup'] : ['stored'];
  }
  const isHeartbeat = BEATS.has(resource) && before !== undefined
    && after !== undefined && columnsOf(entry).detail === '';
  return isHeartbeat ? ['stored', 'heartbeat'] : ['stored'];
}

function isSetup(key: string): boolean {
  return key.endsWith('/default') || key.endsWith('/kube-root-ca.crt');
}

/** '5ms', '1.015s', '61.200s' */
export function timeText(ms: number): string {
  const rounded = Math.round(ms);
  if (Math.abs(rounded) < 1_000) return `${rounded}ms`;
  return `${(rounded / 1_000).toFixed(3)}s`;
}

type Row = Columns & { readonly t: string };

function aligned(rows: readonly Row[]): string {
  const width = (column: keyof Row): number =>
    Math.max(...rows.map((row) => row[column].length));
  const widths = {
    t: width('t'), actor: width('actor'), what: width('what'),
    object: width('object'),
  };
  return rows.map(({ t, actor, what, object, detail }) => [
    t.padStart(widths.t), actor.padEnd(widths.actor),
    what.padEnd(widths.what), object.padEnd(widths.object), detail,
  ].join('  ').trimEnd()).join('\n');
}
