// A fixture for CRI conformance tests: one node with a container runtime and no
// control plane. The test takes the kubelet's place.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { defaultDependencies }
  from '../../../../../engine/assembly/full-cluster.ts';
import { controlPlaneParts } from '../../../../../engine/cluster/slots.ts';
import { createCluster } from '../../../../../engine/index.ts';
import type { Cluster, NodeSpec } from '../../../../../engine/index.ts';
import type { Call } from '../../../../../engine/kernel/call.ts';
import type { Process } from '../../../../../engine/kernel/process.ts';
import type { ApiError } from '../../../../../engine/machinery/api/errors.ts';
import type { Component }
  from '../../../../../engine/machinery/contract/component.ts';
import type { KubeletContext }
  from '../../../../../engine/node/kubelet/context.ts';
import type {
  About, ContainerConfig, ContainerId, Cri, SandboxConfig, SandboxId,
} from '../../../../../engine/node/kubelet/cri.ts';

export type NodeOptions = Omit<NodeSpec, 'name'>;

/** The context passed to a test: the node's CRI client, a clock and `spawn`. */
export interface Bench extends Pick<KubeletContext, 'clock' | 'spawn'> {
  readonly cri: Cri;
}

const NOBODY = Object.fromEntries(
  [...controlPlaneParts({}, defaultDependencies(() => ({}))),
    { name: 'traffic' }].map(({ name }) => [name, 'empty' as const]),
);
export const ABOUT: About = { pod: 'default/web' };

/** All supported runtimes. Each must pass every test. */
const RUNTIMES: Readonly<Record<string, NodeOptions>> = {
  containerd: {},
  'cri-o': { runtime: 'cri-o' },
};

/** Declares a test of one rule of the CRI contract, for every runtime. */
export function everyRuntime(
  sentence: string,
  run: (bench: Bench) => Process,
  meanwhile?: (cluster: Cluster) => void,
): void {
  for (const [name, node] of Object.entries(RUNTIMES)) {
    test(`${name}: ${sentence}`, () => onNode(node, run, meanwhile));
  }
}

/** Runs a test against a node's runtime, and rethrows its error. `meanwhile`
 *  can inject faults from outside. */
export function onNode(
  node: NodeOptions,
  test: (bench: Bench) => Process,
  meanwhile: (cluster: Cluster) => void = () => {},
): void {
  let hasEnded = false;
  let problem: unknown;
  const kubelet = (ctx: KubeletContext): void => {
    ctx.spawn('test', function* (): Process {
      try {
        yield* test(ctx);
        hasEnded = true;
      } catch (error) {
        problem = error;
      }
    });
  };
  const cluster = createCluster({
    nodes: [{ name: 'node-1', ...node }],
    boot: 'cold',
    slots: { ...NOBODY, kubelet: kubelet as Component },
  });
  meanwhile(cluster);
  cluster.run('10m');
  if (problem !== undefined) throw problem;
  assert.ok(hasEnded, 'the runtime answers within ten minutes');
}

/** Returns the error that a call throws. Fails the test if the call
 *  succeeds. */
export function* failure(
  call: () => Call<unknown> | Process<unknown>,
): Process<ApiError> {
  let value: unknown;
  try {
    value = yield* call();
  } catch (error) {
    return error as ApiError;
  }
  return assert.fail(`expected a failure, found ${JSON.stringify(value)}`);
}

export function sandbox(name = 'web', attempt = 0): SandboxConfig {
  return {
    metadata: { name, namespace: 'default', uid: `uid-${name}`, attempt },
  };
}

/** Builds the config of a busybox container that runs a shell script. */
export function container(
  script: string,
  more: Partial<ContainerConfig> = {},
): ContainerConfig {
  return {
    name: 'main', attempt: 0, image: 'busybox:1.36', specHash: 7,
    command: ['sh', '-c', script], args: [], env: {}, mounts: [], ports: [],
    ...more,
  };
}

/** Pulls the image, creates a sandbox, and starts a container in it. */
export function* started(
  cri: Cri,
  config: ContainerConfig,
): Process<{ readonly pod: SandboxId; readonly id: ContainerId }> {
  yield* cri.pullImage(config.image, ABOUT);
  const pod = yield* cri.runPodSandbox(sandbox());
  const id = yield* cri.createContainer(pod, config, ABOUT);
  yield* cri.startContainer(id, ABOUT);
  return { pod, id };
}
