// What the workers of all Pods share.
// Upstream: the fields of the Kubelet type in pkg/kubelet/kubelet.go.

import { isPodReady } from '../../machinery/api/conditions.ts';
import { isEqual } from '../../machinery/api/equal.ts';
import type { Millis } from '../../machinery/api/meta.ts';
import { isFinished, isSidecar } from '../../machinery/api/pods.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import type { Backoffs } from './backoff.ts';
import { lostState } from './container-status.ts';
import type { StartFailures } from './container-status.ts';
import type { KubeletContext } from './context.ts';
import { DEADLINE_EXCEEDED, msToDeadline } from './termination-reasons.ts';
import type { Termination, Terminations } from './termination-reasons.ts';
import type { Images } from './images.ts';
import type { Pleg } from './pleg.ts';
import { isForeign } from './pod-conditions.ts';
import type { KubeletExtensions, ReportedStatus } from './extension-points.ts';
import { podStatus } from './pod-status.ts';
import type { Probes } from './probes.ts';
import type { Resizes } from './resize.ts';
import type { RuntimeHealth } from './runtime-health.ts';
import { NO_RUNTIME_POD } from './runtime-pod.ts';
import type { ServiceVariables } from './service-env-vars.ts';
import type { StatusWriter } from './status-writer.ts';
import type { Volumes } from './volumes.ts';

export interface PodServices {
  readonly ctx: KubeletContext;
  readonly pleg: Pleg;
  readonly writer: StatusWriter;
  readonly probes: Probes;
  readonly images: Images;
  readonly runtime: RuntimeHealth;
  readonly volumes: Volumes;
  readonly serviceVariables: ServiceVariables;
  /** Back-off of container starts, by `backoffKey`. */
  readonly backoffs: Backoffs;
  /** Pods that end for the node's sake. */
  readonly endings: Terminations;
  readonly resizes: Resizes;
  readonly hostIP: string;
  /** The first tick of the sync loop not before `at`. */
  readonly nextTick: (at: Millis) => Millis;
  /** Parts that are done outside this kubelet, such as a learner's. */
  readonly parts: KubeletExtensions;
  /** The last report of a given sync, by the Pod's uid. */
  readonly told: Map<string, ReportedStatus>;
}

/** What a status would say now. If it `asks`, containers that are not ready
 *  are probed again. */
export function generateStatus(
  services: PodServices,
  pod: v1.Pod,
  failures: StartFailures,
  isEnding: boolean,
  asks = true,
): v1.PodStatus {
  const { ctx, pleg, writer, probes, endings, resizes, hostIP } = services;
  const { uid } = pod.metadata;
  const wanted = writer.get(uid);
  const known = wanted === undefined ? pod : withOurs(pod, wanted);
  return podStatus({
    pod: known,
    runtime: pleg.get(uid) ?? NO_RUNTIME_POD,
    failures, isEnding, hostIP,
    told: isEnding ? undefined : toldOf(services, known),
    ending: endings.get(uid) ?? deadlineOf(ctx, known),
    resizes: isEnding ? [] : resizes.conditions(uid),
    date: ctx.clock.date(),
    probed: (status) => probes.probed(known, status, asks),
  });
}

/** The last report of a given sync; before the first one, what the Pod's status
 *  says. Undefined if the kubelet syncs by itself. */
function toldOf(
  { parts, told }: PodServices, pod: v1.Pod,
): ReportedStatus | undefined {
  if (parts.syncPod === undefined) return undefined;
  return told.get(pod.metadata.uid)
    ?? { phase: pod.status?.phase ?? 'Pending', isReady: isPodReady(pod) };
}

/** The ending of a Pod that has exceeded its deadline; undefined before that.
 *  Each call writes an Event, as upstream does. */
function deadlineOf(ctx: KubeletContext, pod: v1.Pod): Termination | undefined {
  const { startTime, reason = DEADLINE_EXCEEDED.reason } = pod.status ?? {};
  const left = msToDeadline(pod, startTime, ctx.clock.microDate());
  const isOther = isFinished(pod) && reason !== DEADLINE_EXCEEDED.reason;
  if (left > 0 || isOther) return undefined;
  const { reason: name, message } = DEADLINE_EXCEEDED;
  ctx.client.events.event(pod, 'Normal', name, message);
  return DEADLINE_EXCEEDED;
}

/** Ours is newer than what the watch shows, but others write conditions of
 *  their own, and may change or remove them. */
function withOurs(pod: v1.Pod, wanted: v1.PodStatus): v1.Pod {
  const shown = (pod.status?.conditions ?? []).filter(isForeign);
  const known = (wanted.conditions ?? []).filter(isForeign);
  if (shown.length === known.length
    && shown.every((each, i) => isEqual(each, known[i]))) {
    return { ...pod, status: wanted };
  }
  const ours = (wanted.conditions ?? []).filter((each) => !isForeign(each));
  return { ...pod, status: { ...wanted, conditions: [...shown, ...ours] } };
}

/** A Pod that is over has come to one of two ends, and what nobody can find
 *  has failed. */
export function finalStatus(pod: v1.Pod, status: v1.PodStatus): v1.PodStatus {
  const inits = pod.spec.initContainers ?? [];
  const hasInitialized = inits.every(({ name }, i) => isSidecar(inits[i]!)
    || status.initContainerStatuses?.find((each) => each.name === name)
      ?.state?.terminated?.exitCode === 0);
  return {
    ...status,
    phase: isFinished({ status }) ? status.phase! : 'Failed',
    ...(hasInitialized && status.containerStatuses !== undefined
      ? { containerStatuses: status.containerStatuses.map(lost) } : {}),
  };
}

function lost(status: v1.ContainerStatus): v1.ContainerStatus {
  if (status.state?.terminated !== undefined) return status;
  return { ...status, state: { terminated: lostState() } };
}
