// Folders of the machine that its kubelet fills, or reads: volumes made of
// ConfigMaps and Secrets, and the manifests of static Pods. They are known
// before there is a file system, so that a machine whose files nobody looks at
// needs none.

import type { ServerStream } from '../../machinery/contract/component.ts';
import type { TaskMount } from '../../node/container-runtime/shim.ts';
import { normal } from './disk/paths.ts';

export type Files = NonNullable<TaskMount['files']>;

export class Folders {
  readonly #files = new Map<string, Files>();
  /** Streams that follow a folder, by its path. */
  readonly #readers = new Map<string, Set<ServerStream>>();

  /** Files of a folder; undefined if the kubelet has never filled it. */
  get(path: string): Files | undefined {
    return this.#files.get(normal(path));
  }

  /** Replaces all files of a folder. */
  fill(path: string, files: Files): void {
    const whole = normal(path);
    this.#files.set(whole, files);
    for (const reader of this.#readers.get(whole) ?? []) reader.push([files]);
  }

  /** Tells what is there, and again after each change. */
  follow(path: string, stream: ServerStream): void {
    const whole = normal(path);
    const readers = this.#readers.get(whole) ?? new Set();
    this.#readers.set(whole, readers.add(stream));
    stream.onClosed(() => readers.delete(stream));
    stream.push([this.#files.get(whole) ?? {}]);
  }
}
