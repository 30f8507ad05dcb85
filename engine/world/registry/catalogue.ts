// Which images there are: by name, which tags exist and what they weigh.
// Upstream: a registry's repositories. Different: a repository that nobody
// described has every tag, but for those whose name says that they are
// missing.

import { hexText } from '../../kernel/hex.ts';
import { hash32 } from '../../kernel/random.ts';
import { defined } from '../../machinery/api/defined.ts';
import { wholeName } from '../../machinery/api/image-name.ts';
import type { Millis } from '../../machinery/api/meta.ts';
import type { ImageBehaviour } from '../../machinery/formats/image-behavior.ts';
import { remembering } from '../../machinery/base/memo.ts';
import type { PulledImage, PullRefusal }
  from '../../node/container-runtime/registry.ts';

interface Repository {
  readonly tags: RegExp;
  readonly sizeBytes: number;
  /** All tags are one image. */
  readonly digest?: string;
  /** User that the program runs as; root by default. */
  readonly user?: string;
  /** STOPSIGNAL of its Dockerfile. */
  readonly stopSignal?: string;
}

/** Words in tags that name a variant of an image: 'alpine3.20', 'slim'. */
const VARIANT = '(alpine|slim|perl|otel|debian|ubuntu|edge|rc|fpm|bare|static'
  + '|bookworm|bullseye|buster|trixie|noble|jammy|focal|management)[\\d.]*';
/** '1.27', 'alpine', 'stable-alpine-slim'. */
const VERSION = new RegExp(`^(latest|stable|mainline|\\d+(\\.\\d+)*|${
  VARIANT})(-${VARIANT})*$`);
const MISSING = /no-?such|missing|typo|does-?not-?exist|not-?exist/;

const LIBRARY = 'docker.io/library/';
const REPOSITORIES: Readonly<Record<string, Repository>> = {
  [`${LIBRARY}alpine`]: { tags: VERSION, sizeBytes: 3_806_413 },
  [`${LIBRARY}busybox`]: {
    tags: /^(latest|stable|musl|uclibc|glibc|1(\.[0-3]\d?(\.\d+)?)?)$/,
    sizeBytes: 2_130_679,
    digest: 'sha256:'
      + '01d6ae4afdd9f935980499b8f0b8930fac403550160af63905add6459cb44506',
  },
  [`${LIBRARY}debian`]: { tags: /^[a-z]+(-slim)?$|^\d/, sizeBytes: 48_494_377 },
  [`${LIBRARY}httpd`]: {
    tags: VERSION, sizeBytes: 56_104_238, stopSignal: 'SIGWINCH',
  },
  [`${LIBRARY}nginx`]: {
    tags: VERSION, sizeBytes: 72_319_283, stopSignal: 'SIGQUIT',
  },
  [`${LIBRARY}postgres`]: {
    tags: VERSION, sizeBytes: 158_102_577, stopSignal: 'SIGINT',
  },
  [`${LIBRARY}redis`]: { tags: VERSION, sizeBytes: 49_872_093 },
  'registry.k8s.io/pause': {
    tags: VERSION, sizeBytes: 1_434_323, user: '65535:65535',
  },
};

/** What a scenario says of an image. */
export interface ImageRule {
  readonly sizeBytes?: number;
  readonly user?: string;
  readonly pullMs?: Millis;
  readonly behaviour?: ImageBehaviour;
  /** Why pulling it fails; undefined if it does not. */
  readonly failure?: PullRefusal;
}

export interface FoundImage extends PulledImage {
  readonly pullMs?: Millis;
}

export class Catalogue {
  readonly #rules = new Map<string, ImageRule>();
  /** Rules for names without a tag. They hold for every tag without a rule of
   *  its own. Failures are not among them, since each belongs to one pull. */
  readonly #general = new Map<string, ImageRule>();
  /** By the image's name, as long as no rule changes. */
  find = this.#finder();

  /** `name` as a Pod writes it. A rule adds to what was said before. */
  rule(name: string, rule: ImageRule): void {
    const key = wholeName(name);
    this.#rules.set(key, { ...this.#rules.get(key), ...rule });
    const [path] = splitTag(key);
    if (!/[:@][^/]*$/.test(name) && rule.failure === undefined) {
      this.#general.set(path, { ...this.#general.get(path), ...rule });
    }
    this.find = this.#finder();
  }

  mend(name: string): void {
    const key = wholeName(name);
    const { failure: _mended, ...rest } = this.#rules.get(key) ?? {};
    this.#rules.set(key, rest);
    this.find = this.#finder();
  }

  #finder(): (image: string) => FoundImage | PullRefusal {
    return remembering(256, (image) => this.#find(image));
  }

  #find(image: string): FoundImage | PullRefusal {
    const name = wholeName(image);
    const [path, tag, given] = splitTag(name);
    const repository = REPOSITORIES[path];
    const rule = this.#rules.get(name) ?? this.#general.get(path);
    if (rule?.failure !== undefined) return rule.failure;
    const isThere = given !== undefined || (repository === undefined
      ? !MISSING.test(tag) : repository.tags.test(tag));
    if (!isThere && rule === undefined) return 'not-found';
    const sizeBytes = rule?.sizeBytes ?? repository?.sizeBytes
      ?? sizeFor(path);
    const digest = given ?? repository?.digest ?? digestOf(name);
    const user = rule?.user ?? (repository && (repository.user ?? ''));
    const behaviour = rule?.behaviour;
    // A described program is another one than the repository's.
    const stopSignal = behaviour === undefined
      ? repository?.stopSignal : undefined;
    return defined({
      digest, sizeBytes, user, stopSignal, pullMs: rule?.pullMs, behaviour,
    }) as FoundImage;
  }
}

/** Splits a name into its path and its tag or digest. */
function splitTag(
  name: string,
): readonly [path: string, tag: string, digest?: string] {
  const [path = '', digest] = name.split('@');
  if (digest !== undefined) return [path, '', digest];
  const at = name.lastIndexOf(':');
  return [name.slice(0, at), name.slice(at + 1)];
}

/** Between 20 MB and 120 MB, always the same for a name. */
function sizeFor(path: string): number {
  return 20_000_000 + (hash32(path) >>> 0) % 100_000_000;
}

function digestOf(name: string): string {
  const words = [1, 2, 3, 4, 5, 6, 7, 8].map((salt) => hash32(name, salt));
  return `sha256:${hexText(words)}`;
}
