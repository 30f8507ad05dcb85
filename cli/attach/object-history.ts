// Remembers each object's last observed state, and its state before each
// pending write. Both are needed because a watch often delivers the result of a
// write before the write's response arrives.

import { fieldsOf } from '../../engine/entry/api-client.ts';
import type { ApiObject } from '@clusterwright/engine';

/** The maximum number of objects to remember. */
const SEEN_MAX = 20_000;

/** A write that is waiting for its response. */
interface Sent {
  /** The verb and subresource, such as 'patch status'. */
  readonly what: string;
  /** The object's state when the write was sent, if known, followed by every
   *  state observed since. */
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

  /** Records the response to a write, and returns the object's state just
   *  before that write, if known. `stored` is the resourceVersion that the
   *  write produced, if any. */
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
    // The write was a no-op if the object already had this version.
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
