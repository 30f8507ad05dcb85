// Checks that a cluster converges once commands and faults stop. Each workload
// must have the Pods that its spec asks for, and a status that matches them.
// Expected values come from specs and Pods, never from controller state.

import { isDeepStrictEqual } from 'node:util';
import {
  conditionOf, controllerOf, formatTime, isActive, isPodReady, isTerminating,
  keyOf, parseTime,
} from '@clusterwright/engine';
import type { ApiObject, appsv1, Cluster, v1 } from '@clusterwright/engine';
import type * as batchv1 from '../../../engine/machinery/api/batchv1.ts';
import { EPOCH } from './fixture.ts';

type Facts = Readonly<Record<string, unknown>>;

/** The expected and the actual values of the same named facts. */
type Pair = readonly [wanted: Facts, found: Facts];

const LOOK_MS = 15_000;
const MINUTE_MS = 60_000;

/** Returns the simulated milliseconds until the next convergence check.
 *  CronJobs run Jobs early in each minute, so clusters that have them are
 *  checked late in the minute. */
function untilLook(cluster: Cluster): number {
  return cluster.objects('cronjobs.batch').length === 0
    ? LOOK_MS : MINUTE_MS - (wallClock(cluster) + LOOK_MS) % MINUTE_MS;
}

function wallClock({ now }: Cluster): number {
  return parseTime(EPOCH) + now;
}

/** Waits until the cluster matches its specs, then checks once more a little
 *  later. Returns a description of the mismatch if that last check fails, or if
 *  `limitMs` runs out first. */
export async function faultAtRest(
  cluster: Cluster, limitMs: number,
): Promise<string | undefined> {
  const end = cluster.now + limitMs;
  let fault: string | undefined;
  do {
    await cluster.runAsync(untilLook(cluster));
    fault = restFault(cluster);
  } while (fault !== undefined && cluster.now < end);
  if (fault !== undefined) return fault;
  await cluster.runAsync(untilLook(cluster));
  return restFault(cluster);
}

/** Describes the first mismatch between specs and actual state, or returns
 *  undefined if there is none. */
function restFault(cluster: Cluster): string | undefined {
  const all = new Ground(cluster);
  const leaving = all.pods.find(isTerminating);
  if (leaving !== undefined) return `pod ${keyOf(leaving)} has not gone`;
  return all.faultOf('deployments.apps', deploymentPair)
    ?? all.faultOf('replicasets.apps', replicaSetPair)
    ?? all.faultOf('statefulsets.apps', statefulSetPair)
    ?? all.faultOf('daemonsets.apps', daemonSetPair)
    ?? all.faultOf('jobs.batch', jobPair)
    ?? all.faultOf('cronjobs.batch', cronJobPair);
}

class Ground {
  readonly cluster: Cluster;
  readonly pods: readonly v1.Pod[];

  constructor(cluster: Cluster) {
    this.cluster = cluster;
    this.pods = cluster.objects<v1.Pod>('pods');
  }

  podsOf({ metadata: { uid } }: ApiObject): readonly v1.Pod[] {
    return this.pods.filter((pod) => controllerOf(pod)?.uid === uid);
  }

  faultOf<T extends ApiObject>(
    resource: string,
    pairOf: (object: T, ground: Ground) => Pair,
  ): string | undefined {
    for (const object of this.cluster.objects<T>(resource)) {
      const [wanted, found] = pairOf(object, this);
      for (const [what, value] of Object.entries(wanted)) {
        if (isDeepStrictEqual(value, found[what])) continue;
        return `${resource} ${keyOf(object)}: expected ${what} ${
          JSON.stringify(value)}, found ${JSON.stringify(found[what])}`;
      }
    }
    return undefined;
  }
}

/** Returns the sorted images of the ready Pods. */
function servingImages(pods: readonly v1.Pod[]): readonly unknown[] {
  return pods.filter((pod) => isActive(pod) && isPodReady(pod))
    .map(({ spec }) => spec.containers[0]!.image).sort();
}

function imagesOf(
  { spec }: { readonly spec: { readonly template?: v1.PodTemplateSpec } },
  count: number,
): readonly unknown[] {
  const image = spec.template!.spec!.containers[0]!.image;
  return Array.from({ length: count }, () => image);
}

function deploymentPair(
  deployment: appsv1.Deployment, ground: Ground,
): Pair {
  const { metadata: { uid, generation }, spec, status = {} } = deployment;
  const count = spec.replicas ?? 1;
  const sets = ground.cluster.objects<appsv1.ReplicaSet>('replicasets.apps')
    .filter((set) => controllerOf(set)?.uid === uid);
  const pods = sets.flatMap((set) => ground.podsOf(set));
  return [{
    images: imagesOf(deployment, count), pods: count,
    observedGeneration: generation, replicas: count, updatedReplicas: count,
    readyReplicas: count, availableReplicas: count, unavailableReplicas: 0,
    terminatingReplicas: 0, Available: 'True',
    Progressing: 'NewReplicaSetAvailable',
  }, {
    replicas: 0, updatedReplicas: 0, readyReplicas: 0, availableReplicas: 0,
    unavailableReplicas: 0, ...status,
    images: servingImages(pods), pods: pods.filter(isActive).length,
    Available: conditionOf({ status }, 'Available')?.status,
    Progressing: conditionOf({ status }, 'Progressing')?.reason,
  }];
}

function replicaSetPair(set: appsv1.ReplicaSet, ground: Ground): Pair {
  const { metadata: { generation }, spec, status } = set;
  const count = spec.replicas ?? 1;
  const pods = ground.podsOf(set);
  return [{
    images: imagesOf(set, count), pods: count,
    observedGeneration: generation, replicas: count,
    fullyLabeledReplicas: count, readyReplicas: count,
    availableReplicas: count, terminatingReplicas: 0,
  }, {
    fullyLabeledReplicas: 0, readyReplicas: 0, availableReplicas: 0, ...status,
    images: servingImages(pods), pods: pods.filter(isActive).length,
  }];
}

function statefulSetPair(set: appsv1.StatefulSet, ground: Ground): Pair {
  const { metadata: { name, generation }, spec, status } = set;
  const count = spec.replicas ?? 1;
  const pods = ground.podsOf(set);
  return [{
    images: imagesOf(set, count),
    names: Array.from({ length: count }, (_, i) => `${name}-${i}`),
    observedGeneration: generation, replicas: count, readyReplicas: count,
    availableReplicas: count, updatedReplicas: count, currentReplicas: count,
    currentRevision: status.updateRevision,
  }, {
    readyReplicas: 0, updatedReplicas: 0, currentReplicas: 0, ...status,
    images: servingImages(pods),
    names: pods.map(({ metadata }) => metadata.name).sort(),
  }];
}

function daemonSetPair(set: appsv1.DaemonSet, ground: Ground): Pair {
  const { metadata: { generation }, status } = set;
  const { nodes } = ground.cluster;
  const pods = ground.podsOf(set);
  return [{
    images: imagesOf(set, nodes.length), nodes: [...nodes],
    observedGeneration: generation, desiredNumberScheduled: nodes.length,
    currentNumberScheduled: nodes.length, numberMisscheduled: 0,
    numberReady: nodes.length, numberAvailable: nodes.length,
    updatedNumberScheduled: nodes.length, numberUnavailable: 0,
  }, {
    numberUnavailable: 0, ...status, images: servingImages(pods),
    nodes: pods.map(({ spec }) => spec.nodeName).sort(),
  }];
}

/** Expects the Job to count every Pod it ever created exactly once, as
 *  succeeded or failed. */
function jobPair(job: batchv1.Job, ground: Ground): Pair {
  const { metadata: { uid }, spec: { completions = 1 }, status } = job;
  let made = 0;
  for (const entry of ground.cluster.entries()) {
    if (entry.kind === 'stored' && entry.resource === 'pods'
      && entry.before === undefined
      && controllerOf(entry.after!)?.uid === uid) made += 1;
  }
  return [{
    Complete: 'True', succeeded: completions, failed: made - completions,
    active: 0, ready: 0, terminating: 0, uncountedTerminatedPods: {},
  }, {
    failed: 0, active: 0, ...status,
    Complete: conditionOf(job, 'Complete')?.status,
  }];
}

const KEPT = 3;

/** Expects a CronJob to have created a Job for the latest minute, and never two
 *  Jobs for the same minute. A Job's name encodes its minute. */
function cronJobPair(cronJob: batchv1.CronJob, ground: Ground): Pair {
  const { cluster } = ground;
  const isOwn = (job: ApiObject): boolean =>
    controllerOf(job)?.uid === cronJob.metadata.uid;
  const names: string[] = [];
  for (const entry of cluster.entries()) {
    if (entry.kind === 'stored' && entry.resource === 'jobs.batch'
      && entry.before === undefined && isOwn(entry.after!)) {
      names.push(entry.after!.metadata.name);
    }
  }
  const due = Math.floor(wallClock(cluster) / MINUTE_MS) * MINUTE_MS;
  const { lastScheduleTime, active = [] } = cronJob.status;
  return [{
    lastScheduleTime: formatTime(due), active: [],
    twice: [], areFew: true,
  }, {
    lastScheduleTime, active,
    twice: names.filter((name, at) => names.indexOf(name) !== at),
    areFew: cluster.objects('jobs.batch').filter(isOwn).length <= KEPT,
  }];
}
