// The browser replacement for engine/world/programs/disk/memfs.ts, which backs
// simulated disks. Most runs touch no files, so memfs is loaded on first use.
import type { Memory } from '../../engine/index.ts';

let make: (() => Memory) | undefined;

export function memoryArrives(): Promise<void> | undefined {
  if (make !== undefined) return undefined;
  return import('memfs').then(({ Volume }) => {
    make = () => new Volume() as unknown as Memory;
  });
}

export function newMemory(): Memory {
  if (make === undefined) throw new Error('memfs has not arrived yet');
  return make();
}
