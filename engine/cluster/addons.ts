// Addons: manifests that are applied while the cluster boots.

import { INGRESS_MANIFEST } from '../addons/ingress/index.ts';
import type { ClusterOptions } from './options.ts';

/** The manifest of each addon, under the name that minikube uses for it. */
export const ADDONS = { ingress: INGRESS_MANIFEST } as const;

/** Returns the manifests of the requested addons. Throws if an addon is
 *  unknown, or if addons are combined with `boot: 'cold'`. */
export function addonManifests(
  { addons = [], boot }: ClusterOptions,
): readonly string[] {
  const known: Readonly<Record<string, string>> = ADDONS;
  const isKnown = (name: string): boolean => Object.hasOwn(known, name);
  if (!Array.isArray(addons) || !addons.every(isKnown)) {
    throw new Error(`expected addons as a list of ${
      Object.keys(known).join(', ')}, found ${JSON.stringify(addons)}`);
  }
  if (addons.length > 0 && boot === 'cold') {
    throw new Error('expected a warm boot for addons, found "cold"');
  }
  return addons.map((name: string) => known[name]!);
}
