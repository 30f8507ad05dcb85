// Warns that a scenario's Pods look healthy only because their image is not
// simulated.

import type { v1 } from '@clusterwright/engine';
import type { Directive, Session } from '@clusterwright/grader';
import { Catalogue, referenceOf, resolveImage }
  from '../../engine/entry/images.ts';

/** Returns one warning for each image of the cluster's Pods, unless it is
 *  known, does not exist, or the scenario describes it. */
export function unknownImageWarnings(
  { cluster }: Session, directives: readonly Directive[],
): readonly string[] {
  const repositories = new Set(directives
    .filter(({ command }) => command === 'image')
    .map(({ words }) => referenceOf(words[0]!).repository));
  const images = cluster.objects<v1.Pod>('pods')
    .flatMap(({ spec }) => [...spec.initContainers ?? [], ...spec.containers])
    .flatMap(({ image }) => image ?? []);
  const registry = new Catalogue();
  return [...new Set(images)]
    .filter((image) => resolveImage(image).kind !== 'known'
      && typeof registry.find(image) !== 'string'
      && !repositories.has(referenceOf(image).repository))
    .map((image) => `the image ${image} is not simulated, so it never fails `
      + 'by itself; see "Describe an image" in docs/images.md');
}
