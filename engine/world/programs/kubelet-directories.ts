// The node directories that the kubelet writes or watches: ConfigMap and Secret
// volumes, and static Pod manifests. They are stored separately from the
// simulated file system, so that a node needs no file system until a program
// accesses a file.

import type { ServerStream } from '../../machinery/contract/component.ts';
import type { TaskMount } from '../../node/container-runtime/shim.ts';
import { normal } from './disk/paths.ts';

export type Files = NonNullable<TaskMount['files']>;

export class Folders {
  readonly #files = new Map<string, Files>();
  /** The streams that watch each directory, by path. */
  readonly #readers = new Map<string, Set<ServerStream>>();

  /** Returns a directory's files, or undefined if the kubelet never wrote
   *  it. */
  get(path: string): Files | undefined {
    return this.#files.get(normal(path));
  }

  /** Replaces all files in a directory and notifies its watchers. */
  fill(path: string, files: Files): void {
    const whole = normal(path);
    this.#files.set(whole, files);
    for (const reader of this.#readers.get(whole) ?? []) reader.push([files]);
  }

  /** Sends a directory's files to the stream now, and again after each
   *  change. */
  follow(path: string, stream: ServerStream): void {
    const whole = normal(path);
    const readers = this.#readers.get(whole) ?? new Set();
    this.#readers.set(whole, readers.add(stream));
    stream.onClosed(() => readers.delete(stream));
    stream.push([this.#files.get(whole) ?? {}]);
  }
}
