// Shortens the labels of timeline lanes so that they fit in their column.
import { html } from './html.ts';
import type { Html } from './html.ts';

/** Matches the template hash and random suffix in a Pod name. Only the suffix
 *  differs among the Pods of one ReplicaSet. */
const HASH = /-[a-z0-9]{8,10}-([a-z0-9]{5})$/;
/** How many trailing characters a truncated name keeps, so that similar names
 *  can still be told apart. */
const END = 5;

/** Shortens a name to `lengthMax`, so that 'pod/web-6484466965-2659j' becomes
 *  'pod/web-…2659j'. */
export function fitted(name: string, lengthMax: number): string {
  if (name.length <= lengthMax) return name;
  const short = name.replace(HASH, '-…$1');
  return short.length <= lengthMax ? short
    : `${name.slice(0, Math.max(1, lengthMax - END - 1))}…${name.slice(-END)}`;
}

/** Renders a name. If it has to be shortened, a tooltip shows it in full. */
export function nameText(name: string, lengthMax: number): Html {
  const short = fitted(name, lengthMax);
  return short === name ? html`${name}`
    : html`${short}<title>${name}</title>`;
}
