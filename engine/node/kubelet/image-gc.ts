// Tracks the images on the node's disk, and garbage collects unused ones when
// the disk fills up.
// Upstream: pkg/kubelet/images/image_gc_manager.go. The removal order and
// messages match upstream's. Unlike upstream, an image's age counts from its
// pull, not from when the kubelet first detects it.

import type { Process } from '../../kernel/process.ts';
import { isApiError } from '../../machinery/api/errors.ts';
import type { Millis } from '../../machinery/api/meta.ts';
import type { KubeletContext } from './context.ts';
import type { Image } from './cri.ts';

/** Images younger than this are never removed, because a container may be about
 *  to use them. */
const AGE_MS_MIN: Millis = 120_000;

interface Stored {
  readonly image: Image;
  readonly since: Millis;
  usedAt: Millis;
}

export class ImageGc {
  readonly #ctx: Pick<KubeletContext, 'clock' | 'cri' | 'log'>;
  readonly #stored = new Map<string, Stored>();
  /** Called with each image that was removed. */
  readonly #removed: (image: Image) => void;
  #isFirst = true;
  /** The total size of all images. */
  bytes = 0;

  constructor(
    ctx: Pick<KubeletContext, 'clock' | 'cri' | 'log'>,
    removed: (image: Image) => void,
  ) {
    this.#ctx = ctx;
    this.#removed = removed;
  }

  /** Records the current list of images on disk. Images in the very first list
   *  are treated as infinitely old. */
  observe(images: readonly Image[]): void {
    const now = this.#ctx.clock.now();
    const since = this.#isFirst ? -Infinity : now;
    this.#isFirst = false;
    const refs = new Set(images.map(({ imageRef }) => imageRef));
    for (const ref of this.#stored.keys()) {
      if (!refs.has(ref)) this.#stored.delete(ref);
    }
    this.bytes = 0;
    for (const image of images) {
      this.bytes += image.sizeBytes;
      const known = this.#stored.get(image.imageRef);
      this.#stored.set(image.imageRef, {
        image, since: known?.since ?? since, usedAt: known?.usedAt ?? -Infinity,
      });
    }
  }

  /** Removes unused images, least recently used first, until `bytes` have been
   *  freed. Returns the number of bytes actually freed. */
  *free(bytes: number): Process<number> {
    const { clock, cri, log } = this.#ctx;
    const now = clock.now();
    for (const { imageRef } of yield* cri.listContainers()) {
      const stored = this.#stored.get(imageRef);
      if (stored !== undefined) stored.usedAt = now;
    }
    const unused = [...this.#stored.values()].filter(({ usedAt, since }) =>
      usedAt < now && now - since >= AGE_MS_MIN);
    unused.sort((a, b) => compare(a.usedAt, b.usedAt)
      || compare(a.since, b.since));
    let freed = 0;
    for (const { image } of unused) {
      if (freed >= bytes) break;
      try {
        yield* cri.removeImage(image.imageRef);
      } catch (error) {
        if (!isApiError(error)) throw error;
        log(`cannot remove image ${image.imageRef}: ${error.message}`);
        continue;
      }
      this.#stored.delete(image.imageRef);
      this.bytes -= image.sizeBytes;
      freed += image.sizeBytes;
      this.#removed(image);
    }
    return freed;
  }
}

/** Compares two times. Subtraction would give NaN if both are -Infinity. */
function compare(a: Millis, b: Millis): number {
  return a === b ? 0 : a < b ? -1 : 1;
}
