// Decides which of a CustomResourceDefinition's names to accept. A name is
// accepted if no other CRD in the same API group uses it.
// Upstream: apiextensions-apiserver/pkg/controller/status/naming_controller.go.
// The order, conditions and messages match upstream's.

import { isEqual } from '../../../machinery/api/equal.ts';
import type {
  CustomResourceDefinition, CustomResourceDefinitionNames,
} from '../../../machinery/api/apiextensionsv1.ts';
import { withCondition } from '../kinds/custom-resource-definition.ts';

type Names = CustomResourceDefinitionNames;
type Mutable = { -readonly [K in keyof Names]: Names[K] };

/** Returns the CRD with updated acceptedNames and conditions, or the same
 *  object if nothing changed. `all` lists every CRD in the cluster. */
export function withAcceptedNames(
  definition: CustomResourceDefinition,
  all: readonly CustomResourceDefinition[],
  now: string,
): CustomResourceDefinition {
  const { spec: { names, group }, status, metadata } = definition;
  const { acceptedNames: accepted, conditions } = status;
  if (isEqual(names, accepted)) return definition;
  const others = all.filter((each) => each.spec.group === group
    && each.metadata.name !== metadata.name)
    .map((each) => each.status.acceptedNames);
  const { next, reason, message } = accept(names, accepted, others);
  const isAccepted = reason === undefined;
  const known = conditions?.find(({ type }) => type === 'NamesAccepted');
  if (isEqual(next, accepted) && known?.reason === reason
    && known?.message === message) return definition;
  const named = withCondition(
    { ...definition, status: { ...status, acceptedNames: next } }, now, {
      type: 'NamesAccepted', status: isAccepted ? 'True' : 'False',
      reason: reason ?? 'NoConflicts',
      message: message ?? 'no conflicts found',
    });
  const isServed = conditions?.some(({ type, status: is }) =>
    type === 'Established' && is === 'True') === true;
  if (isServed) return named;
  return withCondition(named, now, isAccepted
    ? {
      type: 'Established', status: 'False', reason: 'Installing',
      message: 'the initial names have been accepted',
    }
    : {
      type: 'Established', status: 'False', reason: 'NotAccepted',
      message: 'not all names are accepted',
    });
}

/** Accepts each name that is free. If several names conflict, the last conflict
 *  is reported. */
function accept(names: Names, accepted: Names, others: readonly Names[]): {
  readonly next: Names;
  readonly reason?: string;
  readonly message?: string;
} {
  const resources = new Set(others.flatMap((each) =>
    [each.plural, each.singular, ...each.shortNames ?? []]));
  const kinds = new Set(others.flatMap(({ kind, listKind }) =>
    [kind, listKind]));
  const next: Mutable = { ...accepted };
  const conflict: { reason?: string; message?: string } = {};
  const take = <K extends keyof Names>(
    field: K,
    used: ReadonlySet<string | undefined>,
  ): void => {
    const wanted = [names[field] ?? []].flat() as string[];
    const own = [accepted[field] ?? []].flat() as string[];
    const taken = wanted.filter((name) =>
      !own.includes(name) && used.has(name));
    if (taken.length === 0) {
      if (names[field] === undefined) delete next[field];
      else next[field] = names[field];
      return;
    }
    conflict.reason = `${field[0]!.toUpperCase()}${field.slice(1)}Conflict`;
    const texts = taken.map((name) => `"${name}" is already in use`);
    conflict.message = texts.length === 1 ? texts[0]! : `[${texts.join(', ')}]`;
  };
  take('plural', resources);
  take('singular', resources);
  take('shortNames', resources);
  take('kind', kinds);
  take('listKind', kinds);
  take('categories', new Set());
  return { next, ...conflict };
}
