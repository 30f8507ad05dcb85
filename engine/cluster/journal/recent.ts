// What was lately known about an object. Who asks does so soon: a look at the
// last few costs less than a Map does, which would hash each of them.

/** A power of two. */
const KEPT = 16;

export class Recent<K, V> {
  readonly #keys = new Array<K | undefined>(KEPT).fill(undefined);
  readonly #values = new Array<V | undefined>(KEPT).fill(undefined);
  #next = 0;

  get(key: K): V | undefined {
    for (let back = 1; back <= KEPT; back += 1) {
      const place = (this.#next - back) & (KEPT - 1);
      if (this.#keys[place] === key) return this.#values[place];
    }
    return undefined;
  }

  set(key: K, value: V): void {
    const place = this.#next & (KEPT - 1);
    this.#keys[place] = key;
    this.#values[place] = value;
    this.#next += 1;
  }
}
