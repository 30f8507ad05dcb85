// The entry point for the per-kind output of `kubectl describe`.

export type { DescribeContext } from './describer.ts';
export { describerFor } from './describers.ts';
export { eventAge, writeEvents } from './events.ts';
export { longTime, since } from './format-values.ts';
export { TabWriter } from './tab-writer.ts';
