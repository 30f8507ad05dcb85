// Admits and tracks in-place resizes of running Pods.
// Upstream: pkg/kubelet/allocation (allocation_manager.go) and
// pkg/kubelet/events (pod_resize messages). The conditions, Events and messages
// match upstream's. Unlike upstream, deferred resizes are retried when a Pod
// leaves the node, not on a timer.

import { isEqual } from '../../machinery/api/equal.ts';
import { offered, podRequests } from '../../machinery/api/pods.ts';
import { milliValue } from '../../machinery/api/quantity.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import { resourceProblem } from './admission.ts';
import type { Bookings } from './admission.ts';
import type { KubeletContext } from './context.ts';
import type { Verdict } from './pod-conditions.ts';

interface Pending {
  /** The Pod with its desired resources. */
  readonly pod: v1.Pod;
  readonly reason: 'Deferred' | 'Infeasible';
  readonly message: string;
}
interface UnderWay {
  /** Containers that still run with their old resources, and whether each needs
   *  a restart or an in-place update. */
  readonly left: Map<string, 'restart' | 'update'>;
  error?: string | undefined;
}

export class Resizes {
  readonly #ctx: Pick<KubeletContext, 'client'>;
  readonly #pending = new Map<string, Pending>();
  readonly #underWay = new Map<string, UnderWay>();

  constructor(ctx: Pick<KubeletContext, 'client'>) {
    this.#ctx = ctx;
  }

  /** Admits or defers a resize. Returns the Pod with its allocated resources:
   *  the desired ones if they fit on the node, otherwise the previous ones. */
  settle(
    before: v1.Pod,
    pod: v1.Pod,
    node: v1.Node | undefined,
    bookings: Bookings,
  ): v1.Pod {
    const { uid } = pod.metadata;
    const changed = changedContainers(before.spec, pod.spec);
    if (changed.length === 0 || node === undefined) {
      this.#pending.delete(uid);
      return pod;
    }
    bookings.remove(uid);
    const problem = problemOf(pod, node, bookings);
    const given = problem === undefined ? pod : withResourcesOf(pod, before);
    bookings.add(given);
    if (problem === undefined) {
      this.#pending.delete(uid);
      const left = new Map(this.#underWay.get(uid)?.left);
      for (const [name, how] of changed) {
        if (left.get(name) !== 'restart') left.set(name, how);
      }
      this.#underWay.set(uid, { left });
      this.#tell(pod, 'Normal', 'ResizeStarted', 'started');
    } else if (!isEqual(problem, this.#problemOf(uid))) {
      const { reason, message } = problem;
      this.#tell(pod, 'Warning', `Resize${reason}`, reason, message);
      this.#pending.set(uid, { pod, ...problem });
    }
    return given;
  }

  /** Returns the Pods whose resize is pending, with their desired resources. */
  waiting(): readonly v1.Pod[] {
    return [...this.#pending.values()].map(({ pod }) => pod);
  }

  isUnderWay(uid: string): boolean {
    return this.#underWay.has(uid);
  }

  /** Whether a running container needs a restart or an update to get its new
   *  resources. */
  due(uid: string, container: string): 'restart' | 'update' | undefined {
    return this.#underWay.get(uid)?.left.get(container);
  }

  /** Records that a container was resized, or that resizing it failed with
   *  `error`. */
  done(uid: string, container: string, error?: string): void {
    const underWay = this.#underWay.get(uid);
    if (underWay === undefined) return;
    underWay.error = error;
    if (error === undefined) underWay.left.delete(container);
  }

  /** Completes the resize if all containers have been resized. Returns true if
   *  the resize was completed. */
  finish(pod: v1.Pod): boolean {
    const { uid } = pod.metadata;
    if (this.#underWay.get(uid)?.left.size !== 0) return false;
    this.#underWay.delete(uid);
    this.#tell(pod, 'Normal', 'ResizeCompleted', 'completed');
    return true;
  }

  conditions(uid: string): readonly Verdict[] {
    const verdicts: Verdict[] = [];
    const pending = this.#pending.get(uid);
    if (pending !== undefined) {
      const { reason, message } = pending;
      verdicts.push({
        type: 'PodResizePending', status: 'True', reason, message,
      });
    }
    const underWay = this.#underWay.get(uid);
    if (underWay !== undefined) {
      const { error: message } = underWay;
      const reason = message === undefined ? undefined : 'Error';
      verdicts.push({
        type: 'PodResizeInProgress', status: 'True', reason, message,
      });
    }
    return verdicts;
  }

  forget(uid: string): void {
    this.#pending.delete(uid);
    this.#underWay.delete(uid);
  }

  #problemOf(uid: string): Omit<Pending, 'pod'> | undefined {
    const { reason, message } = this.#pending.get(uid) ?? {};
    return reason === undefined ? undefined : { reason, message: message! };
  }

  #tell(
    pod: v1.Pod,
    type: 'Normal' | 'Warning',
    event: string,
    word: string,
    error?: string,
  ): void {
    const { spec, metadata: { generation } } = pod;
    const resourcesOf = (containers: readonly v1.Container[] | undefined) =>
      containers?.map(({ name, resources = {} }) => ({ name, resources }));
    const summary = {
      initContainers: resourcesOf(spec.initContainers),
      containers: resourcesOf(spec.containers),
      generation, error,
    };
    this.#ctx.client.events.event(pod, type, event,
      `Pod resize ${word}: ${JSON.stringify(summary)}`);
  }
}

function problemOf(
  pod: v1.Pod,
  node: v1.Node,
  bookings: Bookings,
): Omit<Pending, 'pod'> | undefined {
  const asked = podRequests(pod);
  for (const name of ['memory', 'cpu']) {
    const capacity = milliValue(offered(node)[name] ?? 0);
    const wanted = asked[name] ?? 0;
    if (wanted <= capacity) continue;
    const unit = name === 'cpu' ? 1 : 1_000;
    const message = `Node didn't have enough capacity: ${name}, requested: ${
      wanted / unit}, capacity: ${capacity / unit}`;
    return { reason: 'Infeasible', message };
  }
  const problem = resourceProblem(pod, node, bookings);
  return problem && { reason: 'Deferred', message: problem.message };
}

type Changes = readonly (readonly [string, 'restart' | 'update'])[];

function changedContainers(before: v1.PodSpec, now: v1.PodSpec): Changes {
  if (before === now) return [];
  return (['initContainers', 'containers'] as const).flatMap((list) =>
    (now[list] ?? []).flatMap((container, i) => {
      const { name, resizePolicy = [], resources = {} } = container;
      const old = before[list]?.[i]?.resources ?? {};
      if (isEqual(resources, old)) return [];
      const isRestart = resizePolicy.some(({ resourceName, restartPolicy }) =>
        restartPolicy === 'RestartContainer'
          && (['limits', 'requests'] as const).some((kind) =>
            resources[kind]?.[resourceName] !== old[kind]?.[resourceName]));
      return [[name, isRestart ? 'restart' : 'update'] as const];
    }));
}

function withResourcesOf(pod: v1.Pod, before: v1.Pod): v1.Pod {
  const given = (list: 'initContainers' | 'containers') =>
    pod.spec[list]?.map((container, i) => ({
      ...container, resources: before.spec[list]![i]!.resources ?? {},
    }));
  const spec = { ...pod.spec, containers: given('containers')! };
  const initContainers = given('initContainers');
  return {
    ...pod,
    spec: initContainers === undefined ? spec : { ...spec, initContainers },
  };
}
