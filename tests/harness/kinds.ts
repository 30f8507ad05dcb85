// The API server's built-in resource kinds, for tests that call its internals
// directly.
import type { Kind } from
  '../../engine/control-plane/apiserver/kinds/kind.ts';
import { BUILT_IN_KINDS } from
  '../../engine/control-plane/apiserver/kinds/kinds.ts';
import type { Kinds } from
  '../../engine/control-plane/apiserver/kinds/kinds.ts';
import type { Resource } from '../../engine/machinery/api/resource.ts';

export const KINDS: Kinds = BUILT_IN_KINDS;

export function kindOf(resource: Resource): Kind {
  return KINDS.of(resource);
}
