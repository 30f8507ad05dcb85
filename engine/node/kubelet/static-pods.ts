// Static Pods, which the kubelet runs from manifest files on the node rather
// than from the API server. The kubelet creates a mirror Pod in the API server
// for each static Pod.
// Upstream: pkg/kubelet/config (file.go, common.go) and pkg/kubelet/pod
// (mirror_client.go). The names, annotations and rules match upstream's.

import type { Process } from '../../kernel/process.ts';
import { isAlreadyExists, isApiError, isNotFound }
  from '../../machinery/api/errors.ts';
import { hexText } from '../../kernel/hex.ts';
import { hash32 } from '../../kernel/random.ts';
import { keyOf } from '../../machinery/api/key.ts';
import type { Millis } from '../../machinery/api/meta.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import type { KubeletContext } from './context.ts';
import type { Files } from './host-os-client.ts';

export const MANIFESTS = '/etc/kubernetes/manifests';
const HASH = 'kubernetes.io/config.hash';
const MIRROR = 'kubernetes.io/config.mirror';
const SOURCE = 'kubernetes.io/config.source';
/** The delay before retrying when a mirror Pod could not be created. */
const AGAIN_MS: Millis = 10_000;
const RECONNECT_MS: Millis = 1_000;

/** Parses a manifest into objects, with defaults applied. Throws if the text is
 *  not a manifest, or contains a Pod that the API server would reject. */
export type ReadManifest = (text: string) => readonly unknown[];

export interface StaticPodsHost {
  readonly nodeName: string;
  /** Returns this node's Node object, as stored in the API server. The Node is
   *  the owner of the mirror Pods. */
  node(): v1.Node | undefined;
  add(pod: v1.Pod): void;
  remove(pod: v1.Pod): void;
  /** Called when a static Pod has a new mirror Pod. The Pod's status must then
   *  be written again. */
  mirrored(uid: string): void;
}

export class StaticPods {
  readonly #ctx: KubeletContext;
  readonly #read: ReadManifest;
  readonly #host: StaticPodsHost;
  /** Static Pods by uid. */
  readonly #pods = new Map<string, v1.Pod>();
  /** Pods still terminating after their manifest was removed, as a map from UID
   *  to key. */
  readonly #ending = new Map<string, string>();
  /** The mirror Pods observed in the API server, by key. */
  readonly #mirrors = new Map<string, v1.Pod>();
  /** Whether the manifest directory has been read at least once. */
  hasSynced = false;

  constructor(
    ctx: KubeletContext,
    read: ReadManifest = (text) => [JSON.parse(text)],
    host: StaticPodsHost,
  ) {
    this.#ctx = ctx;
    this.#read = read;
    this.#host = host;
  }

  start(): void {
    const { host, clock } = this.#ctx;
    host.folder(MANIFESTS, (files) => this.#take(files), () => {
      clock.after(RECONNECT_MS, () => this.start(), { idle: true });
    });
  }

  /** Returns the API object that represents a Pod: the mirror Pod (or
   *  undefined) for a static Pod, and the Pod itself otherwise. */
  shownAs(pod: v1.Pod): v1.Pod | undefined {
    const own = this.#pods.get(pod.metadata.uid);
    return own === undefined ? pod : this.#mirrors.get(keyOf(pod));
  }

  /** Handles a watch event for a mirror Pod. Deletes the mirror Pod if the
   *  static Pod's manifest has changed or been removed. */
  observe(mirror: v1.Pod): void {
    const key = keyOf(mirror);
    const before = this.#mirrors.get(key);
    this.#mirrors.set(key, mirror);
    const hash = mirror.metadata.annotations?.[MIRROR] ?? '';
    const isWanted = this.#pods.has(hash)
      && mirror.metadata.deletionTimestamp === undefined;
    if (!isWanted) {
      this.#ctx.spawn('mirror pods', () => this.#delete(mirror));
    } else if (before?.metadata.uid !== mirror.metadata.uid) {
      this.#host.mirrored(hash);
    }
  }

  /** Handles the deletion of a mirror Pod, recreating it if the static Pod
   *  still exists. */
  gone(mirror: v1.Pod): void {
    const key = keyOf(mirror);
    if (this.#mirrors.get(key)?.metadata.uid === mirror.metadata.uid) {
      this.#mirrors.delete(key);
    }
    for (const pod of this.#pods.values()) {
      if (keyOf(pod) === key) this.#mirror(pod);
    }
  }

  /** Called when a Pod has been fully cleaned up from the node, so that a new
   *  static Pod with the same name can start. */
  finished(uid: string): void {
    const key = this.#ending.get(uid);
    this.#ending.delete(uid);
    for (const pod of this.#pods.values()) {
      if (keyOf(pod) === key) this.#start(pod);
    }
    for (const mirror of this.#mirrors.values()) {
      if (mirror.metadata.annotations?.[MIRROR] !== uid) continue;
      this.#ctx.spawn('mirror pods', () => this.#delete(mirror));
    }
  }

  // ---- inside ----

  #take(files: Files): void {
    this.hasSynced = true;
    const wanted = new Map<string, v1.Pod>();
    for (const path of Object.keys(files).sort()) {
      for (const pod of this.#podsIn(path, files[path]!)) {
        wanted.set(pod.metadata.uid, pod);
      }
    }
    for (const [uid, pod] of this.#pods) {
      if (wanted.has(uid)) continue;
      this.#pods.delete(uid);
      this.#ending.set(uid, keyOf(pod));
      this.#host.remove(pod);
    }
    for (const [uid, pod] of wanted) {
      if (this.#pods.has(uid)) continue;
      this.#pods.set(uid, pod);
      if (![...this.#ending.values()].includes(keyOf(pod))) this.#start(pod);
    }
  }

  #start(pod: v1.Pod): void {
    this.#host.add(pod);
    this.#mirror(pod);
  }

  #podsIn(path: string, text: string): readonly v1.Pod[] {
    try {
      return this.#read(text).flatMap((value) => {
        const given = value as Partial<v1.Pod> | null;
        return given?.kind === 'Pod' && given.spec?.containers !== undefined
          ? [this.#finish(given as v1.Pod, path)] : [];
      });
    } catch (error) {
      this.#ctx.log(`cannot read ${MANIFESTS}${path}: ${
        (error as Error).message}`);
      return [];
    }
  }

  #finish(given: v1.Pod, path: string): v1.Pod {
    const { nodeName } = this.#host;
    const { metadata = {} as v1.ObjectMeta, spec } = given;
    const text = JSON.stringify([nodeName, path, given]);
    const uid = hexText([1, 2, 3, 4].map((salt) => hash32(text, salt)));
    const date = this.#ctx.clock.date();
    const tolerations: readonly v1.Toleration[] = [
      ...spec.tolerations ?? [], { operator: 'Exists', effect: 'NoExecute' },
    ];
    return {
      apiVersion: 'v1', kind: 'Pod',
      metadata: {
        ...metadata,
        name: `${metadata.name ?? ''}-${nodeName}`.toLowerCase(),
        namespace: metadata.namespace ?? 'default',
        uid,
        creationTimestamp: date,
        annotations: {
          ...metadata.annotations,
          [HASH]: uid, 'kubernetes.io/config.seen': date, [SOURCE]: 'file',
        },
      },
      spec: { ...spec, nodeName, tolerations },
      status: { phase: 'Pending' },
    } as unknown as v1.Pod;
  }

  #mirror(pod: v1.Pod): void {
    this.#ctx.spawn('mirror pods', () => this.#create(pod));
  }

  /** Creates a mirror Pod. Retries until the mirror Pod exists or the static
   *  Pod's manifest is removed. */
  *#create(pod: v1.Pod): Process {
    const { client, clock } = this.#ctx;
    const { uid, name, namespace = '', labels, annotations } = pod.metadata;
    while (this.#pods.has(uid) && !this.#mirrors.has(keyOf(pod))) {
      const node = this.#host.node();
      try {
        if (node !== undefined) {
          const owner = {
            apiVersion: 'v1', kind: 'Node', name: node.metadata.name,
            uid: node.metadata.uid, controller: true,
          };
          yield* client.pods.create({
            apiVersion: 'v1', kind: 'Pod',
            metadata: {
              name, namespace, ...labels && { labels },
              annotations: { ...annotations, [MIRROR]: uid },
              ownerReferences: [owner],
            },
            spec: pod.spec,
          });
          return;
        }
      } catch (error) {
        if (!isApiError(error)) throw error;
        if (isAlreadyExists(error)) return;
        this.#ctx.log(`cannot make the mirror of ${keyOf(pod)}: ${
          error.message}`);
      }
      yield* clock.sleep(AGAIN_MS, { idle: true });
    }
  }

  *#delete(mirror: v1.Pod): Process {
    const { uid } = mirror.metadata;
    try {
      yield* this.#ctx.client.pods.delete(keyOf(mirror), {
        gracePeriodSeconds: 0, preconditions: { uid },
      });
    } catch (error) {
      if (!isApiError(error)) throw error;
      if (isNotFound(error)) return;
      this.#ctx.log(`cannot delete the mirror ${keyOf(mirror)}: ${
        error.message}`);
    }
  }
}

export function isMirror({ metadata }: v1.Pod): boolean {
  return metadata.annotations?.[MIRROR] !== undefined;
}
