// Runs the scheduler without an API server: it schedules the Pods in its queue,
// and each binding is confirmed immediately. The nodes and Pods match those in
// upstream's test/integration/scheduler_perf.
import { createRandom } from '../engine/kernel/random.ts';
import type * as v1 from '../engine/machinery/api/v1.ts';
import { Cache } from '../engine/control-plane/scheduler/cache.ts';
import { SchedulingCycle } from '../engine/control-plane/scheduler/cycle.ts';
import { defaultProfile } from '../engine/control-plane/scheduler/profile.ts';
import { SchedulingQueue } from '../engine/control-plane/scheduler/queue.ts';
import { cpuMs } from './cpu.ts';

const ZONE = 'topology.kubernetes.io/zone';

/** Required affinity to a Pod labeled color=blue in the same zone. Every Pod in
 *  this benchmark has that label. */
export const BESIDE_BLUE: Partial<v1.PodSpec> = {
  affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{
    labelSelector: { matchLabels: { color: 'blue' } }, topologyKey: ZONE,
  }] } },
};

function nodeNumbered(i: number): v1.Node {
  const name = `node-${i}`;
  const allocatable = { cpu: '4', memory: '32Gi', pods: '110' };
  return {
    apiVersion: 'v1', kind: 'Node',
    metadata: {
      name, uid: name,
      labels: { 'kubernetes.io/hostname': name, [ZONE]: 'zone1' },
    },
    spec: {}, status: { allocatable, capacity: allocatable },
  } as unknown as v1.Node;
}

const LABELS = { color: 'blue' };
const CONTAINERS = [{
  name: 'pause', image: 'registry.k8s.io/pause:3.10',
  resources: { requests: { cpu: '100m', memory: '500Mi' } },
}];

/** Builds a Pod as the API server would return it. As on the server, Pods from
 *  one template share their labels and containers in memory. */
function podNumbered(i: number, more: Partial<v1.PodSpec>): v1.Pod {
  const name = `pod-${i}`;
  return {
    apiVersion: 'v1', kind: 'Pod',
    metadata: {
      name, namespace: 'default', uid: name, labels: LABELS,
    },
    spec: {
      schedulerName: 'default-scheduler', priority: 0, containers: CONTAINERS,
      serviceAccountName: 'default', restartPolicy: 'Always',
      tolerations: ['not-ready', 'unreachable'].map((taint) => ({
        key: `node.kubernetes.io/${taint}`, operator: 'Exists',
        effect: 'NoExecute', tolerationSeconds: 300,
      })),
      volumes: [{
        name: `kube-api-access-${i}`, projected: { sources: [
          { serviceAccountToken: { expirationSeconds: 3_607, path: 'token' } },
          { configMap: { name: 'kube-root-ca.crt' } },
        ] },
      }],
      ...more,
    },
    status: { phase: 'Pending' },
  } as unknown as v1.Pod;
}

export class SchedulerAlone {
  readonly #cache = new Cache();
  readonly #queue: SchedulingQueue;
  readonly #cycle: SchedulingCycle;
  readonly #more: Partial<v1.PodSpec>;
  #pods = 0;

  constructor(nodes: number, more: Partial<v1.PodSpec> = {}) {
    this.#more = more;
    const profile = defaultProfile({
      selectorsOf: () => [], namespaceLabels: () => undefined,
    });
    this.#cycle = new SchedulingCycle(profile, createRandom('bench'));
    this.#queue = new SchedulingQueue({
      profiles: new Map([[profile.schedulerName, profile]]),
      now: () => 0, ready: () => {},
    });
    for (let i = 0; i < nodes; i += 1) this.#cache.setNode(nodeNumbered(i));
  }

  /** Schedules `count` Pods and returns the CPU time per Pod, in
   *  microseconds. */
  place(count: number): number {
    for (let i = 0; i < count; i += 1) {
      this.#queue.add(podNumbered(this.#pods, this.#more));
      this.#pods += 1;
    }
    return cpuMs(() => {
      for (let i = 0; i < count; i += 1) this.#placeNext();
    }) * 1_000 / count;
  }

  #placeNext(): void {
    const queued = this.#queue.pop()!;
    const { info } = queued;
    const decision = this.#cycle.run(info, this.#cache);
    if (decision.nodeName === undefined) throw new Error(decision.message);
    const { nodeName } = decision;
    this.#cache.assume(info, nodeName);
    this.#queue.remove(info.key);
    const { pod } = info;
    this.#cache.setPod({ ...pod, spec: { ...pod.spec, nodeName } });
  }
}
