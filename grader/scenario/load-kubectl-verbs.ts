// Lazy loading of kubectl's subcommands. The site starts with the few that
// exercises need, and loads the rest on first use. Virtual time is paused while
// they load, so the simulation is unaffected.

import { isAnswered, VERBS_AT_HAND } from '@clusterwright/engine';
import type { Verbs } from '@clusterwright/engine';

let loaded: Verbs = VERBS_AT_HAND;

export function verbsLoaded(): Verbs {
  return loaded;
}

/** Loads every verb, for completion and help. */
export async function allVerbs(): Promise<Verbs> {
  const { VERBS } = await import('@clusterwright/engine/verbs');
  loaded = VERBS;
  return VERBS;
}

/** Loads the verbs that a kubectl command needs. Await this before running
 *  it. */
export async function loadVerbsFor(line: readonly string[]): Promise<void> {
  if (!isAnswered(line, loaded)) await allVerbs();
}
