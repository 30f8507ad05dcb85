// Begins every worker that has an engine; the worker's name says what it is
// for. All share this file, so a browser keeps the engine once, however many
// pages use it.
import { NOT_LOADED } from './not-loaded.ts';
import type { WorkerName } from './start-worker.ts';

interface Job {
  readonly hear: (event: MessageEvent) => unknown;
}

const JOBS: Readonly<Record<WorkerName, () => Promise<Job>>> = {
  judge: () => import('./page-worker.ts'),
  cluster: () => import('./cluster-worker.ts'),
  lesson: () => import('./lesson-worker.ts'),
  requests: () => import('./requests-worker.ts'),
  shop: () => import('./shop-worker.ts'),
};

const job = JOBS[self.name as WorkerName]();

job.catch(() => {
  // Errors become an event at the page's end only if nobody catches them.
  setTimeout(() => {
    throw new Error(NOT_LOADED);
  });
});

// Messages that come before the job is there wait for it, in their order.
addEventListener('message', (event) => {
  job.then(({ hear }) => hear(event), () => {});
});
