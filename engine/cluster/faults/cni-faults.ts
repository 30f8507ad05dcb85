// Faults of a node's network plugin, by their names in the journal.

import { fieldsOf } from '../untrusted.ts';

const NAMES = new Map<unknown, string>([
  ['gone', 'remove-plugin'], ['wrong', 'misconfigure-plugin'],
  ['back', 'restore-plugin'],
]);

/** Names the fault that a request to a runtime is; undefined if it is none.
 *  Throws an Error with a sentence for one that cannot be meant. */
export function pluginFaultIn(request: unknown): string | undefined {
  const { networkPlugin: fault } = fieldsOf(request);
  if (fault === undefined || NAMES.has(fault)) return NAMES.get(fault);
  const [low = NaN, high = NaN] = Array.isArray(fault) ? fault as number[] : [];
  if (low >= 0 && high >= low && high < Infinity) return 'slow-plugin';
  throw new Error('expected networkPlugin as gone, wrong, back or a delay such '
    + `as [1000, 5000], found ${JSON.stringify(fault)}`);
}
