// What machines' disks are made of, in the page: most runs look at no file, so
// memfs is loaded when the first machine asks for it. Stands in the place of
// engine/world/programs/disk/memfs.ts.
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
