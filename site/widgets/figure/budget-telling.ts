// Words for what becomes of a disruption budget when somebody is evicted.
import type { EntryOf } from '../../../engine/index.ts';
import type { Telling } from './figure.ts';

interface Budget {
  readonly status?: { readonly disruptionsAllowed?: number };
}

/** Tells what the API server writes down for whoever asks. Gives undefined for
 *  other kinds, and where a controller has counted anew. */
export function budgetTelling(
  { resource, before, after, by, key }: EntryOf<'stored'>,
): Telling | undefined {
  if (!resource.startsWith('poddisruptionbudgets') || !after
    || by !== 'kubectl' || before === undefined) return undefined;
  const left = (after as Budget).status?.disruptionsAllowed ?? 0;
  const name = key.slice(key.indexOf('/') + 1);
  return {
    travel: 'writes', sheet: `${name}: ${left} more`,
    says: `One Pod of *${name}* may leave, and ${
      left === 0 ? 'no other' : `${left} more`} for now.`,
    because: 'The API server writes that down before it lets the Pod go.',
    doing: 'asks for an eviction',
  };
}
