// Builds the live view of a running cluster: its nodes and Pods, and a few
// lines about recent events.

import type { Cluster, JournalEntry } from '@clusterwright/engine';
import { censusOf, toldOf } from '@clusterwright/grader';
import type { Picture } from '../../play/frames.ts';

const TOLD_MAX = 8;
/** How many event log entries may wait to be formatted when the cluster is
 *  busy. */
const WAITING_MAX = 200;

export class LivePicture {
  #waiting: JournalEntry[] = [];
  #told: readonly string[] = [];

  hear(entry: JournalEntry): void {
    if (this.#waiting.length === 2 * WAITING_MAX) {
      this.#waiting = this.#waiting.slice(WAITING_MAX);
    }
    this.#waiting.push(entry);
  }

  of(cluster: Cluster): Picture {
    const lines = this.#waiting.splice(0).flatMap((each) => toldOf(each) ?? []);
    this.#told = [...this.#told, ...lines].slice(-TOLD_MAX);
    const census = censusOf({ list: (resource) => cluster.objects(resource) });
    // Sort by name, because nodes register in random order.
    const nodes = census.nodes.toSorted((a, b) =>
      a.name.localeCompare(b.name, 'en', { numeric: true }));
    return {
      at: cluster.now, census: { ...census, nodes }, told: this.#told,
      replicas: [], requests: { answered: 0, lost: 0 },
    };
  }
}
