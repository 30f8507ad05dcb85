// Runs the code of a kubelet exercise as a virtual node, as `clusterwright
// attach` does. The simulated cluster has one other node and its own
// controllers.

import { conditionOf } from '#cluster';
import type { Cluster, v1 } from '#cluster';
import { entryLines } from '../../cli/attach/report.ts';
import { loadExercise } from '../../cli/course/exercises.ts';
import { ChildSandboxes } from '../../cli/sandbox/child-sandbox.ts';
import { submissionOf } from '../../grader/judge/judge-file.ts';
import { attached } from './attached.ts';
import type { Attached } from './attached.ts';

const patient = new ChildSandboxes({ turnMs: 60_000, loadMs: 60_000 });
export const hasty = new ChildSandboxes({ turnMs: 1_000, loadMs: 60_000 });

/** Closes the sandbox processes. Every test file must call this when it
 *  finishes. */
export function closeSandboxes(): void {
  patient.close();
  hasty.close();
}

export const NODE = 'clusterwright-kubelet';
export const LEASES = 'leases.coordination.k8s.io';

interface Course {
  readonly slug?: string;
  /** The kubelet source code to run. Defaults to the exercise's solution. */
  readonly text?: string;
  readonly isDry?: boolean;
  readonly identity?: string;
  readonly sandboxes?: ChildSandboxes;
  /** Sets up the cluster before the test body runs. */
  readonly prepare?: (cluster: Cluster) => void;
}

export async function withKubelet(
  {
    slug = 'kubelet-start', text, sandboxes = patient, prepare, ...options
  }: Course,
  story: (run: Attached) => Promise<void>,
): Promise<void> {
  const { exercise, ground, solution } = await loadExercise(slug);
  const sandbox = await sandboxes.open();
  const { program } = submissionOf(exercise, ground, text ?? solution);
  await sandbox.load(program);
  const run = await attached({
    slot: `kubelet/${NODE}`, nodes: 1, realm: () => sandbox.realm(), ...options,
  });
  try {
    prepare?.(run.cluster);
    await story(run);
  } finally {
    run.close();
    sandbox.close();
  }
}

export function create(cluster: Cluster, object: object): void {
  cluster.kubectl(['create', '-f', '-'], JSON.stringify(object));
}

/** Builds a Pod that is already bound to a node, so it needs no scheduler. */
export function podOn(
  nodeName: string,
  name: string,
  container: object = {},
): object {
  return {
    apiVersion: 'v1', kind: 'Pod', metadata: { name, labels: { app: name } },
    spec: {
      nodeName, containers: [{ name, image: 'nginx:1.27', ...container }],
    },
  };
}

export function podIn(
  { cluster }: Attached,
  name: string,
): v1.Pod | undefined {
  return cluster.object<v1.Pod>('pods', `default/${name}`);
}

export function isReady(run: Attached, name: string): boolean {
  const pod = podIn(run, name);
  return pod !== undefined && conditionOf(pod, 'Ready')?.status === 'True';
}

export function nodeIn(
  { cluster }: Attached,
  name = NODE,
): v1.Node | undefined {
  return cluster.object<v1.Node>('nodes', name);
}

export function linesOf(run: Attached): string[] {
  return run.entries().flatMap((entry) => entryLines(entry, false, 200))
    .map((line) => line.replace(/^ *\d+\.\d{3} +/, ''));
}

export function refusedIn(run: Attached): string[] {
  return run.entries().flatMap((entry) => (entry.kind === 'request'
    ? [`${entry.request.verb} ${entry.key}: ${entry.message}`] : []));
}
