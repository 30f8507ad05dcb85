// Sends a client the warnings for an object that the API server accepts.
// Upstream: the warnings of rest.BeforeCreate and BeforeUpdate.

import type { ApiObject } from '../../../machinery/api/meta.ts';
import { warningsOf, warningsOfName } from '../validation/index.ts';
import type { Known, Target } from './registry.ts';
import { effectless } from './unsimulated-fields.ts';

export function tellWarnings(
  { kind, warn }: Target,
  object: ApiObject,
  { sent = object, old }: Known,
): void {
  if (warn === undefined) return;
  const told = [
    ...old === undefined ? warningsOfName(object) : [],
    ...kind.warningsOf?.(object, old) ?? [], ...warningsOf(object),
  ];
  told.forEach(warn);
  for (const text of effectless(kind.resource, sent)) {
    // Skip a field that an earlier warning already mentions.
    const [path = ''] = text.toLowerCase().split(': ');
    if (!told.some((each) => each.toLowerCase().startsWith(path))) warn(text);
  }
}
