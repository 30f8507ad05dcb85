// Tracks whether the kubelet's Node exists in the cluster, and with which uid.
// A user may delete the Node at any time.

import type { ApiObject, WatchEvent } from '@clusterwright/engine';
import { fieldsOf } from '../../../engine/entry/api-client.ts';
import type { ApiRequest } from '../../../engine/entry/api-client.ts';

export class NodeTracker {
  readonly #name: string;
  readonly #changed: (uid: string | undefined) => void;
  #uid: string | undefined;
  /** The resourceVersion at which the Node was last seen. */
  #version = 0;

  /** `changed` receives the Node's uid, or undefined when it is deleted. */
  constructor(name: string, changed: (uid: string | undefined) => void) {
    this.#name = name;
    this.#changed = changed;
  }

  /** Records the response to a request. */
  answered({ resource, verb }: ApiRequest, value: unknown): void {
    if (resource !== 'nodes') return;
    if (verb !== 'list') return this.#see(value);
    const items = fieldsOf(value)['items'] as readonly unknown[];
    items.forEach((node) => this.#see(node));
    // Ignore an empty list that was requested before the Node was created but
    // arrived afterward.
    const isNews = versionOf(value) > this.#version;
    if (items.length === 0 && isNews) this.#note(undefined);
  }

  /** Records events from a watch. */
  heard({ resource }: ApiRequest, items: readonly unknown[]): void {
    if (resource !== 'nodes') return;
    for (const { type, object } of items as readonly WatchEvent<ApiObject>[]) {
      if (type === 'ADDED' || type === 'MODIFIED') this.#see(object);
      const isGone = type === 'DELETED' && object.metadata.uid === this.#uid;
      if (isGone) this.#note(undefined);
    }
  }

  #see(node: unknown): void {
    const { name, uid } = fieldsOf(fieldsOf(node)['metadata']);
    if (name !== this.#name || typeof uid !== 'string') return;
    this.#version = versionOf(node);
    this.#note(uid);
  }

  #note(uid: string | undefined): void {
    if (uid === this.#uid) return;
    this.#uid = uid;
    this.#changed(uid);
  }
}

function versionOf(value: unknown): number {
  return Number(fieldsOf(fieldsOf(value)['metadata'])['resourceVersion']);
}
