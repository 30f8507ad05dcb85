// Measures heap usage for the memory benchmarks.

import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

setFlagsFromString('--expose-gc');
const collect = runInNewContext('gc') as () => void;

/** Forces a garbage collection and returns the heap bytes still in use. */
export function heapBytes(): number {
  collect();
  return process.memoryUsage().heapUsed;
}
