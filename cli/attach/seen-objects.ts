// Objects as the server last told of them, and how they were when a write to
// them was sent. A watch often brings what a write has stored before the
// write's own answer does.

import { fieldsOf } from '../../engine/entry/client.ts';
import type { ApiObject } from '@clusterwright/engine';

/** Objects that are remembered. */
const SEEN_MAX = 20_000;

/** A write that has no answer yet. */
interface Sent {
  /** 'patch status' */
  readonly what: string;
  /** The object when it was sent, if it was known, and each state since. */
  readonly states: ApiObject[];
  readonly wasKnown: boolean;
}

export class SeenObjects {
  readonly #last = new Map<string, ApiObject>();
  readonly #sent = new Map<string, Sent[]>();

  see(name: string, object: ApiObject): void {
    if (this.#last.size >= SEEN_MAX) this.#last.clear();
    this.#last.set(name, object);
    for (const { states } of this.#sent.get(name) ?? []) states.push(object);
  }

  sending(name: string, what: string): void {
    const last = this.#last.get(name);
    const states = last === undefined ? [] : [last];
    const sent = { what, states, wasKnown: last !== undefined };
    const others = this.#sent.get(name);
    if (others === undefined) this.#sent.set(name, [sent]);
    else others.push(sent);
  }

  /** The state that a write was made on; undefined if it is not known.
   *  `stored` is the version that the write made, if it made one. */
  answered(
    name: string,
    what: string,
    stored: string | undefined,
  ): ApiObject | undefined {
    const all = this.#sent.get(name) ?? [];
    const sent = all.find((each) => each.what === what);
    if (sent === undefined) return this.#last.get(name);
    if (all.length === 1) this.#sent.delete(name);
    else all.splice(all.indexOf(sent), 1);
    const { states, wasKnown } = sent;
    const at = states.findIndex((state) => versionOf(state) === stored);
    // Nothing changed if it had this version when the write was sent.
    if (at === 0 && wasKnown) return states[0];
    return at < 0 ? states.at(-1) : states[at - 1];
  }

  clear(): void {
    this.#last.clear();
    this.#sent.clear();
  }
}

function versionOf(object: ApiObject): unknown {
  return fieldsOf(object.metadata)['resourceVersion'];
}
