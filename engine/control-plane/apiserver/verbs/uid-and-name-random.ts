// Random number generators for the UIDs and generated names of new objects.
// Upstream: no equivalent. A real API server uses one global random source. In
// this simulator, each group of objects has its own generator, so that an extra
// Event does not change the names of later Pods.

import type { Random } from '../../../kernel/random.ts';
import type { ObjectMeta } from '../../../machinery/api/meta.ts';
import type { Resource } from '../../../machinery/api/resource.ts';

/** The maximum number of cached generators. Each Job gets one, so a
 *  long-running cluster would otherwise accumulate them without bound. */
const SOURCES_MAX = 20_000;

export class RandomSources {
  #random: Random;
  /** Generators keyed by resource and, for generated names, by namespace and
   *  generateName. */
  readonly #sources = new Map<string, Random>();

  constructor(random: Random) {
    this.#random = random;
  }

  /** Returns the random generator for a new object. Objects with the same
   *  generateName, such as a ReplicaSet's Pods, share a generator. All
   *  explicitly named objects of a kind also share one. */
  of(
    { resource }: Resource,
    { name, generateName, namespace }: ObjectMeta,
  ): Random {
    const shared = !name && generateName
      ? `${resource} ${namespace}/${generateName}` : resource;
    let source = this.#sources.get(shared);
    if (source === undefined) {
      if (this.#sources.size === SOURCES_MAX) this.#beginAnew();
      source = this.#random.fork(shared);
      this.#sources.set(shared, source);
    }
    return source;
  }

  /** Discards the cached generators. Also replaces the parent generator that
   *  they derive from, because otherwise a recreated generator would repeat
   *  earlier UIDs. */
  #beginAnew(): void {
    this.#sources.clear();
    this.#random = this.#random.fork('anew');
  }
}
