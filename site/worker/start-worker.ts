// Starts a worker that runs the engine. This is the only place that names
// worker.ts, because Vite bundles the whole engine again for each file that
// names it, which costs seconds per build.

/** Selects what the worker does: see JOBS in worker.ts. */
export type WorkerName = 'judge' | 'cluster' | 'lesson' | 'requests' | 'shop';

export function startWorker(name: WorkerName): Worker {
  return new Worker(
    new URL('./worker.ts', import.meta.url), { type: 'module', name },
  );
}
