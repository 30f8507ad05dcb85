// Detects two instances of one StatefulSet Pod running at once, which would
// both claim the same identity. etcd holds only one Pod per name, so this file
// reads process starts and exits from the simulation's event log instead.

import type { Cluster } from '@clusterwright/engine';

/** Describes the first time that a Pod's container ran twice at once, on one
 *  node or two. Returns undefined if it never did. */
export function twinIn(cluster: Cluster): string | undefined {
  /** The nodes on which each container is running. */
  const running = new Map<string, readonly string[]>();
  for (const entry of cluster.entries()) {
    const when = `${entry.at / 1_000_000} s`;
    if (entry.kind === 'fault' && entry.what === 'crash') {
      // A node crash kills its processes without recording any exits.
      const lost = entry.hits?.find((part) => part.startsWith('shim/'));
      for (const [name, places] of running) {
        running.set(name, places.filter((place) => place !== lost));
      }
    }
    if (entry.kind !== 'process' || entry.what === 'signalled') continue;
    const name = `${entry.pod} ${entry.container}`;
    const places = running.get(name) ?? [];
    if (entry.what === 'exited') {
      const at = places.indexOf(entry.actor);
      running.set(name, places.filter((_, index) => index !== at));
      continue;
    }
    if (places.length > 0) {
      return `${when}: ${name} starts on ${entry.actor} and still runs on ${
        places.join()}`;
    }
    running.set(name, [entry.actor]);
  }
  return undefined;
}
