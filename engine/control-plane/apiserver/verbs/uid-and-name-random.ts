// Random number generators for the UIDs and generated names of new objects.
// Upstream: none; it draws both from one global source. Here each group of
// objects has its own generator, so that an extra Event does not change the
// names of later Pods.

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

  /** Returns the generator for a new object. Objects with the same
   *  generateName, such as a ReplicaSet's Pods, share one, as do all explicitly
   *  named objects of a kind. */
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

  /** Clears the cache. The parent generator is forked too, or a recreated
   *  generator would repeat its UIDs. */
  #beginAnew(): void {
    this.#sources.clear();
    this.#random = this.#random.fork('anew');
  }
}
