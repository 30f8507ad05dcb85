// ConfigMaps and Secrets that Pods of this node refer to. Each is followed
// for as long as one of them does.
// Upstream: pkg/kubelet/util/manager/watch_based_manager.go. Same.

import type { Call } from '../../kernel/call.ts';
import type { Process } from '../../kernel/process.ts';
import { fromBase64 } from '../../machinery/api/base64.ts';
import { isNotFound } from '../../machinery/api/errors.ts';
import { keyParts } from '../../machinery/api/key.ts';
import type { ApiObject, Key, Millis } from '../../machinery/api/meta.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import type { Clock, ResourceClient, Watch }
  from '../../machinery/contract/component.ts';

/** What cannot be read, in the words that Events and statuses carry. */
export class MissingObject extends Error {
  override readonly name = 'MissingObject';
}

/** Keys and texts of a ConfigMap or Secret. */
export type Data = Readonly<Record<string, string>>;

export function secretData({ data = {} }: v1.Secret): Data {
  const texts: Record<string, string> = {};
  for (const key in data) texts[key] = fromBase64(data[key]!);
  return texts;
}

/** How long after its end a watch is opened again: the longest wait of
 *  upstream's reflector. */
const AGAIN_MS: Millis = 30_000;

interface Held<T> {
  /** Several that ask at once wait for one answer. */
  call: Call<T>;
  watch: Watch | undefined;
  /** The object as last seen. It still counts while the API server is away. */
  latest: T | undefined;
  /** The uids of the Pods that refer to it. */
  readonly users: Set<string>;
}

export class ObjectCache<T extends ApiObject> {
  readonly #clock: Clock;
  readonly #client: ResourceClient<T>;
  readonly #noun: string;
  readonly #dataOf: (object: T) => Data;
  readonly #held = new Map<string, Held<T>>();
  /** Grows with each change of anything that is held. */
  revision = 0;

  /** `noun` as messages have it: 'configmap'. */
  constructor(
    clock: Clock,
    client: ResourceClient<T>,
    noun: string,
    dataOf: (object: T) => Data,
  ) {
    this.#clock = clock;
    this.#client = client;
    this.#noun = noun;
    this.#dataOf = dataOf;
  }

  /** Data of an object in the Pod's namespace. Throws MissingObject if there is
   *  none, and an ApiError if the server cannot be asked. */
  *get({ metadata }: v1.Pod, name: string): Process<Data> {
    const key = `${metadata.namespace}/${name}`;
    const held = this.#held.get(key) ?? this.#hold(key);
    held.users.add(metadata.uid);
    try {
      held.latest ??= yield* held.call;
      return this.#dataOf(held.latest);
    } catch (error) {
      this.#drop(key, held);
      if (!isNotFound(error)) throw error;
      throw new MissingObject(`${this.#noun} "${name}" not found`);
    }
  }

  /** The Pod refers to nothing any more. */
  forget(uid: string): void {
    for (const [key, held] of this.#held) {
      held.users.delete(uid);
      if (held.users.size === 0) this.#drop(key, held);
    }
  }

  #hold(key: Key): Held<T> {
    const held: Held<T> = {
      call: this.#client.get(key), watch: undefined, latest: undefined,
      users: new Set(),
    };
    this.#held.set(key, held);
    this.#follow(key, held);
    return held;
  }

  #follow(key: Key, held: Held<T>): void {
    const { namespace = '', name } = keyParts(key);
    const fieldSelector = `metadata.name=${name}`;
    held.watch = this.#client.watch({
      namespace, fieldSelector, resourceVersion: '0',
      onClosed: () => {
        this.#clock.after(AGAIN_MS, () => this.#resume(key, held), {
          idle: true,
        });
      },
    }, (events) => {
      for (const { type, object } of events) {
        if (type === 'DELETED') this.#drop(key, held);
        else if (type === 'ADDED' || type === 'MODIFIED') {
          this.#see(held, object);
        }
      }
    });
    // A change is looked at when a Pod is, and wakes nobody before.
    held.watch.mayWait(true);
  }

  /** Whether it is still there, a new watch does not say. */
  #resume(key: Key, held: Held<T>): void {
    if (this.#held.get(key) !== held) return;
    this.#follow(key, held);
    this.#client.get(key).then((object) => this.#see(held, object), (error) => {
      if (isNotFound(error)) this.#drop(key, held);
    });
  }

  #see(held: Held<T>, object: T): void {
    const before = held.latest?.metadata.resourceVersion;
    held.latest = object;
    if (before !== object.metadata.resourceVersion) this.revision += 1;
  }

  #drop(key: Key, held: Held<T>): void {
    if (this.#held.get(key) !== held) return;
    this.#held.delete(key);
    held.watch?.stop();
    this.revision += 1;
  }
}
