// Validates the faults that can be injected into a node's CNI plugin, and names
// them for the simulation's event log.

import { fieldsOf } from '../untrusted.ts';

const NAMES = new Map<unknown, string>([
  ['gone', 'remove-plugin'], ['wrong', 'misconfigure-plugin'],
  ['back', 'restore-plugin'],
]);

/** Returns the name of the CNI fault in a request to the container runtime, or
 *  undefined if the request contains no such fault. Throws if the fault is
 *  invalid. */
export function pluginFaultIn(request: unknown): string | undefined {
  const { networkPlugin: fault } = fieldsOf(request);
  if (fault === undefined || NAMES.has(fault)) return NAMES.get(fault);
  const [low = NaN, high = NaN] = Array.isArray(fault) ? fault as number[] : [];
  if (low >= 0 && high >= low && high < Infinity) return 'slow-plugin';
  throw new Error('expected networkPlugin as gone, wrong, back or a delay such '
    + `as [1000, 5000], found ${JSON.stringify(fault)}`);
}
