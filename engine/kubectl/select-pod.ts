// Resolves an argument such as 'web', 'pod/web', 'deploy/web', 'job/backup' or
// 'svc/web' to a Pod and its default container.
// Upstream: kubectl/pkg/polymorphichelpers (GetFirstPod, SelectorsForObject)
// and pkg/util/podutils. Unlike upstream, this does not wait for a Pod to
// appear.

import type { Process } from '../kernel/process.ts';
import { conditionOf, isPodReady } from '../machinery/api/conditions.ts';
import type { ApiObject } from '../machinery/api/meta.ts';
import { pods } from '../machinery/api/resource.ts';
import { podSelectorOf, selectorText } from '../machinery/api/selectors.ts';
import type * as v1 from '../machinery/api/v1.ts';
import { UsageError } from './errors.ts';
import type { Invocation } from './invocation.ts';
import { target, typeAndName } from './targets.ts';

/** The selected Pod, and the number of candidates. */
export interface ChosenPod {
  readonly pod: v1.Pod;
  readonly among: number;
}

export function* chosenPod(
  invocation: Invocation,
  word: string,
): Process<ChosenPod> {
  const pods = yield* podsOf(invocation, word);
  return { pod: pods[0]!, among: pods.length };
}

/** Returns the Pods that an argument refers to. The list is never empty, and
 *  starts with the Pod most likely to have logs. */
export function* podsOf(
  { client, args }: Invocation,
  word: string,
): Process<readonly v1.Pod[]> {
  const { resource, name } = word.includes('/')
    ? typeAndName(word, args) : { resource: pods, name: word };
  const { key } = target(resource, name, args);
  const object = yield* client.resource<ApiObject>(resource).get(key);
  if (resource.resource === 'pods') return [object as v1.Pod];
  const selector = podSelectorOf(object);
  if (selector === undefined) {
    throw new UsageError(`cannot find the Pods of ${word}: it selects none`);
  }
  const { items } = yield* client.pods.list({
    namespace: args.namespace, labelSelector: selectorText(selector),
  });
  if (items.length > 0) return [...items].sort(byUse);
  throw new UsageError('timed out waiting for the condition');
}

const PHASES = ['Running', 'Unknown', 'Pending'];

/** Sorts Pods by how likely they are to have logs: scheduled, running, ready,
 *  and ready the longest. */
function byUse(a: v1.Pod, b: v1.Pod): number {
  return Number(!a.spec.nodeName) - Number(!b.spec.nodeName)
    || phaseOf(a) - phaseOf(b)
    || Number(isPodReady(b)) - Number(isPodReady(a))
    || compared(readySince(a), readySince(b))
    || restartsOf(b) - restartsOf(a)
    || compared(a.metadata.creationTimestamp, b.metadata.creationTimestamp);
}

function phaseOf({ status }: v1.Pod): number {
  return PHASES.indexOf(status?.phase ?? '') + 1 || PHASES.length + 1;
}

function readySince(pod: v1.Pod): string | undefined {
  return isPodReady(pod)
    ? conditionOf(pod, 'Ready')?.lastTransitionTime ?? undefined : undefined;
}

function restartsOf({ status }: v1.Pod): number {
  return Math.max(0, ...(status?.containerStatuses ?? [])
    .map(({ restartCount }) => restartCount));
}

function compared(a = '', b = ''): number {
  return a === b ? 0 : a < b ? -1 : 1;
}

/** Returns the container named by the default-container annotation, or else the
 *  first container. */
export function usualContainer(
  pod: v1.Pod,
  complain: (line: string) => void,
): string {
  const { metadata } = pod;
  const names = containersOf(pod).map(({ name }) => name);
  const wanted
    = metadata.annotations?.['kubectl.kubernetes.io/default-container'];
  if (wanted && names.includes(wanted)) return wanted;
  if (wanted) {
    complain(`Default container name "${wanted}" not found in pod ${
      metadata.name}`);
  }
  if (names.length > 1) {
    complain(`Defaulted container "${names[0]}" out of: ${
      containerNames(pod)}`);
  }
  return names[0]!;
}

type AnyContainer = v1.Container | v1.EphemeralContainer;

function containersOf({ spec }: v1.Pod): readonly AnyContainer[] {
  const { containers, ephemeralContainers = [], initContainers = [] } = spec;
  return [...containers, ...ephemeralContainers, ...initContainers];
}

/** Lists a Pod's containers, such as 'app, debugger-x (ephem), first
 *  (init)'. */
export function containerNames(pod: v1.Pod): string {
  const { ephemeralContainers = [], initContainers = [] } = pod.spec;
  return containersOf(pod).map((container) => {
    const kind = initContainers.includes(container as v1.Container) ? ' (init)'
      : ephemeralContainers.includes(container as v1.EphemeralContainer)
        ? ' (ephem)' : '';
    return `${container.name}${kind}`;
  }).join(', ');
}
