// Scans the simulation's event log in advance for image pulls and container
// starts. An operation is logged only when it ends, but a figure has to show it
// while it is in progress.
import type { JournalEntry, Millis } from '../../../engine/index.ts';
import type { EndTimes } from './machine-state.ts';
import { machineOf } from './component-names.ts';

export interface Pull {
  readonly node: string;
  readonly pod: string;
  readonly container: string;
  readonly from: Millis;
  readonly until: Millis;
}

export interface Lookahead extends EndTimes {
  /** All image pulls, sorted by start time. */
  readonly pulls: readonly Pull[];
}

export function foreseen(entries: readonly JournalEntry[]): Lookahead {
  const pulls: Pull[] = [];
  /** Pulls and start times in order, keyed by node, Pod and container. */
  const images = new Map<string, Pull[]>();
  const starts = new Map<string, Millis[]>();
  for (const entry of entries) {
    const node = machineOf(entry.actor);
    if (node === undefined) continue;
    if (entry.kind === 'process' && entry.what === 'started') {
      const name = `${node} ${entry.pod} ${entry.container}`;
      const times = starts.get(name) ?? [];
      times.push(entry.at / 1_000);
      starts.set(name, times);
    } else if (entry.kind === 'cri' && entry.op === 'pullImage'
      && entry.container !== undefined) {
      const { pod, container, sentAt, at } = entry;
      pulls.push({
        node, pod, container, from: sentAt / 1_000, until: at / 1_000,
      });
    }
  }
  pulls.sort((a, b) => a.from - b.from);
  for (const pull of pulls) {
    const name = `${pull.node} ${pull.pod} ${pull.container}`;
    const list = images.get(name);
    if (list === undefined) images.set(name, [pull]);
    else list.push(pull);
  }
  return {
    pulls,
    imageUntil: (node, pod, container, from) => (
      images.get(`${node} ${pod} ${container}`)
        ?.find((pull) => pull.from >= from)?.until),
    startAfter: (node, pod, container, from) => (
      starts.get(`${node} ${pod} ${container}`)?.find((t) => t > from)),
  };
}
