// Extracts descriptions and markers such as `+listType=map` from the comments
// in a .proto file.
// Upstream: fmtRawDoc in apimachinery/pkg/runtime, and kube-openapi.

import type { Schema } from './schema.ts';

interface Commented {
  readonly comment: string | null;
}

export function described(thing: Commented | undefined): Schema {
  const [text = ''] = (thing?.comment ?? '').split('---');
  const description = text.split('\n')
    .filter((line) => !/^(\+|TODO)/.test(line)).join('\n').trim()
    // Join wrapped lines, but keep paragraph breaks and list items.
    .replace(/(?<!\n)\n(?!\n|[-*] )/g, ' ');
  return description === '' ? {} : { description };
}

export function markersOf({ comment }: Commented): Schema {
  const all = (name: string): string[] => (comment ?? '').split('\n')
    .filter((line) => line.startsWith(`+${name}=`))
    .map((line) => line.slice(name.length + 2));
  const [list] = all('listType');
  const [map] = all('mapType');
  const keys = all('listMapKey');
  return {
    ...list && { 'x-kubernetes-list-type': list },
    ...keys.length > 0 && { 'x-kubernetes-list-map-keys': keys },
    ...map && { 'x-kubernetes-map-type': map },
  };
}
