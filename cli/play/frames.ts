// Splits a simulation run into frames for display. Events that happen close
// together share a frame, and a quiet period starts a new one.

import { Leaders, stateAt } from '@clusterwright/engine';
import type { Cluster, Replica } from '@clusterwright/engine';
import { censusOf, toldOf } from '@clusterwright/grader';
import type { Census } from '@clusterwright/grader';

export interface Picture {
  /** The time at the end of the frame, in milliseconds since the run began. */
  readonly at: number;
  readonly census: Census;
  /** The control plane replicas. Empty unless they run on their own nodes. */
  readonly replicas: readonly Replica[];
  /** How many user requests to the application succeeded or failed since the
   *  last frame. */
  readonly requests: { readonly answered: number; readonly lost: number };
  /** Descriptions of the events since the last frame. */
  readonly told: readonly string[];
}

/** Events less than this far apart share a frame. */
const QUIET_MS = 500;

export function picturesOf(
  cluster: Pick<Cluster, 'entries' | 'bootEnd'>,
): readonly Picture[] {
  const entries = [...cluster.entries()];
  const moments: { at: number; told: string[] }[] = [{ at: 0, told: [] }];
  for (const entry of entries.slice(cluster.bootEnd)) {
    const text = toldOf(entry);
    if (text === undefined) continue;
    const at = entry.at / 1_000;
    const last = moments.at(-1)!;
    if (at - last.at < QUIET_MS && moments.length > 1) {
      last.told.push(text);
      last.at = at;
    } else moments.push({ at, told: [text] });
  }
  const leaders = new Leaders();
  let next = 0;
  return moments.map(({ at, told }) => {
    const requests = { answered: 0, lost: 0 };
    for (; next < entries.length && entries[next]!.at / 1e3 <= at; next += 1) {
      const entry = entries[next]!;
      leaders.read(entry);
      if (entry.kind !== 'routed') continue;
      requests[entry.outcome === 'ok' ? 'answered' : 'lost'] += 1;
    }
    const census = censusOf(stateAt(entries, at));
    return { at, told, census, replicas: leaders.all(), requests };
  });
}
