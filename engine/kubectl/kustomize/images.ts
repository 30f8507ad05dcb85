// Kustomize's `images` field: rewrites the images of an object's containers.
// Upstream: kustomize api/filters/imagetag. The resulting image names match
// upstream's.

import type { Json } from '../patches/json.ts';
import { changedMaps, textAt } from './build-item.ts';

const LISTS = ['containers', 'initContainers', 'ephemeralContainers'];

/** Rewrites an object's images. Each entry of `images` matches by `name` and
 *  sets `newName`, `newTag` or `digest`. */
export function imagesIn(object: Json, images: readonly Json[]): Json {
  return changedMaps(object, '', (map, at) => {
    if (!LISTS.includes(at) || typeof map['image'] !== 'string') return map;
    const image = images.reduce<string>(renamedImage, map['image']);
    return { ...map, image };
  }) as Json;
}

function renamedImage(image: string, change: Json): string {
  const [, name = '', tag = '', digest = '']
    = /^(.*?)(:[\w.{}-]+)?(@sha256:[\da-f]+)?$/.exec(image) ?? [];
  if (name !== textAt(change, 'name')) return image;
  const newTag = textAt(change, 'newTag') || String(change['newTag'] ?? '');
  const newDigest = textAt(change, 'digest');
  const isKept = newTag === '' && newDigest === '';
  return [
    textAt(change, 'newName') || name,
    isKept ? tag : newTag && `:${newTag}`,
    isKept ? digest : newDigest && `@${newDigest}`,
  ].join('');
}
