// What the kubelet does on its own machine, beside the runtime: the
// interface, and a stub over messages.
// Upstream: the file system below /var/lib/kubelet and /etc/kubernetes, and
// cadvisor. Different: what is used is told when it changes.

import type { Call } from '../../kernel/call.ts';
import type { Network, Stream } from '../../machinery/contract/component.ts';
import type { ContainerStats, StatsRequest }
  from '../../machinery/contract/container-stats.ts';

/** Text by path, each beginning with a slash. A file by itself has ''. */
export type Files = Readonly<Record<string, string>>;

/** Amounts in bytes. */
export interface Amount {
  readonly memory: number;
  /** Bytes written to files and logs, without the image. */
  readonly storage: number;
}
/** Memory and disk that programs of the machine use. */
export interface Usage {
  /** By the container's id. */
  readonly containers: Readonly<Record<string, Amount>>;
  /** Used by the machine's own system. */
  readonly system: Amount;
}

export interface Host {
  /** Asks what running containers use. */
  stats(): Call<readonly ContainerStats[]>;

  /** Puts these files, and no others, into a folder. Containers that have
   *  mounted it see them at once. */
  writeFolder(path: string, files: Files): Call<void>;
  /** Bytes of all files in a folder. */
  measure(path: string): Call<number>;
  /** Delivers the files of a folder at once, and again after each change. */
  folder(
    path: string,
    deliver: (files: Files) => void,
    closed: () => void,
  ): Stream;
  /** Delivers the machine's usage after each change. The stream closes when the
   *  machine goes down. */
  usage(deliver: (usage: Usage) => void, closed: () => void): Stream;
}

/** Messages that the machine answers. */
export type HostRequest =
  | { readonly writeFolder: string; readonly files: Files }
  /** Answered by a number of bytes. */
  | { readonly measure: string }
  /** A stream of Files. */
  | { readonly readFolder: string }
  /** A stream of Usage. */
  | { readonly usage: 'all' }
  /** Answered by a list of ContainerStats. */
  | StatsRequest;

/** `address` is where the machine is reached. */
export function hostOver(network: Network, address: string): Host {
  const ask = <T>(request: HostRequest): Call<T> =>
    network.call(address, request) as Call<T>;
  const follow = <T>(
    request: HostRequest,
    deliver: (item: T) => void,
    closed: () => void,
  ): Stream => {
    const stream = network.open(address, request, {
      deliver: (items) => deliver(items.at(-1) as T), closed,
    });
    // A refusal closes it as much as an end does.
    stream.opened.then(undefined, closed);
    return stream;
  };
  return {
    stats: () => ask({ stats: 'all' }),
    writeFolder: (writeFolder, files) => ask({ writeFolder, files }),
    measure: (measure) => ask({ measure }),
    folder: (readFolder, deliver, closed) =>
      follow({ readFolder }, deliver, closed),
    usage: (deliver, closed) => follow({ usage: 'all' }, deliver, closed),
  };
}
