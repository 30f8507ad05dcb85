// Reads the initial CPU load from a recorded metrics server. Later changes in
// load are steps of the recording.

import { FieldReader, refuse } from './fields.ts';

const PODS_MAX = 100_000;
const MILLI_MAX = 1e9;

/** Returns the total CPU usage in the first recorded metrics response, such as
 *  '100m', or undefined if there is none. Throws a RecordingError if the line
 *  is malformed. */
export function readLoad(text: string): string | undefined {
  const [first = ''] = text.split('\n', 1);
  if (first.trim() === '') return undefined;
  const where = 'line 1 of the metrics';
  let value: unknown;
  try {
    value = JSON.parse(first);
  } catch {
    return refuse(where, 'the line', 'one JSON object', first);
  }
  const read = new FieldReader(where, value);
  const each = read.number('milliCPUperPod', 0, MILLI_MAX);
  return `${Math.round(read.integer('pods', 0, PODS_MAX) * each)}m`;
}
