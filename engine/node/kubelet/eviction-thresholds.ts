// Eviction signals and thresholds: how much memory and disk a node has
// available, and how much the kubelet tries to keep free.
// Upstream: pkg/kubelet/eviction (helpers.go, defaults_linux.go). The defaults
// match upstream's. Soft thresholds, inodes, process IDs and a separate disk
// for images are not simulated.

import { wholeValue } from '../../machinery/api/quantity.ts';

export const SIGNALS = {
  'memory.available': { resource: 'memory', condition: 'MemoryPressure' },
  'nodefs.available': {
    resource: 'ephemeral-storage', condition: 'DiskPressure',
  },
  'imagefs.available': {
    resource: 'ephemeral-storage', condition: 'DiskPressure',
  },
} as const;

export type Signal = keyof typeof SIGNALS;
export type Pressure = typeof SIGNALS[Signal]['condition'];

/** The available amount and the capacity of a resource, in bytes. */
export interface Observation {
  readonly available: number;
  readonly capacity: number;
}
export type Observations = Readonly<Record<Signal, Observation>>;

export interface Threshold {
  readonly signal: Signal;
  /** Returns the minimum bytes that must stay available, given the capacity. */
  readonly least: (capacity: number) => number;
}

/** Parses eviction thresholds such as
 *  'memory.available<100Mi,nodefs.available<10%'. */
export function thresholdsOf(text: string): readonly Threshold[] {
  return text.split(',').flatMap((part): Threshold[] => {
    const [signal = '', value = ''] = part.split('<');
    if (!Object.hasOwn(SIGNALS, signal)) return [];
    const share = value.endsWith('%') ? Number(value.slice(0, -1)) / 100 : NaN;
    const bytes = Number.isNaN(share) ? wholeValue(value) : 0;
    return [{
      signal: signal as Signal,
      least: (capacity) => (bytes > 0 ? bytes : Math.floor(capacity * share)),
    }];
  });
}

/** Returns the thresholds that are crossed. Memory comes first, because a node
 *  that runs out of memory stops working. */
export function thresholdsMet(
  thresholds: readonly Threshold[],
  observed: Observations,
): readonly Threshold[] {
  const met = thresholds.filter(({ signal, least }) => {
    const { available, capacity } = observed[signal];
    return available < least(capacity);
  });
  const isMemory = ({ signal }: Threshold): boolean =>
    signal === 'memory.available';
  return [...met.filter(isMemory), ...met.filter((each) => !isMemory(each))];
}
