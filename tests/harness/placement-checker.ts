// Checks Pod placements independently of the scheduler's code, using only the
// stored objects. Assumes whole CPU cores and one container per Pod.

import type { ApiObject, Cluster, EntryOf, v1 } from '../../engine/index.ts';

/** The Nodes and Pods at one etcd revision. */
interface Moment {
  readonly nodes: ReadonlyMap<string, v1.Node>;
  readonly pods: ReadonlyMap<string, v1.Pod>;
}

function cpuOf({ spec }: v1.Pod): number {
  return Number(spec.containers[0]!.resources?.requests?.['cpu'] ?? 0);
}

function portsOf({ spec }: v1.Pod): readonly number[] {
  return (spec.containers[0]!.ports ?? []).map(({ hostPort }) => hostPort ?? 0);
}

function appOf({ metadata }: v1.Pod): string {
  return metadata.labels?.['app'] ?? '';
}

const TOO_FAR = 'too far from others';

type Side = 'podAffinity' | 'podAntiAffinity';

/** Returns the topology key and app label of a Pod's required affinity term.
 *  Pods in these tests have at most one. */
function termOf(
  { spec }: v1.Pod, side: Side,
): readonly [key: string, app: string] | undefined {
  const [term] = spec.affinity?.[side]
    ?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
  return term === undefined ? undefined
    : [term.topologyKey, term.labelSelector!.matchLabels!['app']!];
}

/** Returns the reason why a Pod cannot run on a node given the other Pods, or
 *  undefined if it fits. */
export function obstacle(
  pod: v1.Pod, node: v1.Node, { nodes, pods }: Moment,
): string | undefined {
  const others = [...pods.values()].filter((each) =>
    each.spec.nodeName !== undefined
    && each.metadata.uid !== pod.metadata.uid);
  const here = others.filter(({ spec }) =>
    spec.nodeName === node.metadata.name);
  const { cpu, pods: most } = node.status.allocatable!;
  const used = here.reduce((sum, each) => sum + cpuOf(each), cpuOf(pod));
  if (used > Number(cpu)) return 'too little cpu';
  if (here.length + 1 > Number(most)) return 'too many Pods';
  if (here.some((each) => portsOf(each).some((port) =>
    portsOf(pod).includes(port)))) return 'a port is taken';
  const labels = node.metadata.labels ?? {};
  const isSelected = Object.entries(pod.spec.nodeSelector ?? {}).every(
    ([label, value]) => labels[label] === value);
  if (!isSelected) return 'another node was selected';
  const isBorne = (node.spec.taints ?? []).every(({ key }) =>
    (pod.spec.tolerations ?? []).some((each) => each.key === key));
  if (!isBorne) return 'a taint is not tolerated';
  const near = (key: string, app: string): readonly v1.Pod[] =>
    others.filter((each) => appOf(each) === app
      && nodes.get(each.spec.nodeName!)?.metadata.labels?.[key]
        === labels[key]);
  const far = termOf(pod, 'podAntiAffinity');
  if (far !== undefined && near(...far).length > 0) return 'too near to others';
  const isRefused = others.some((each) => {
    const [key, app] = termOf(each, 'podAntiAffinity') ?? [];
    return key !== undefined && app === appOf(pod)
      && near(key, appOf(each)).includes(each);
  });
  if (isRefused) return 'others do not want it near';
  const beside = termOf(pod, 'podAffinity');
  if (beside === undefined || near(...beside).length > 0) return undefined;
  const isFirst = appOf(pod) === beside[1]
    && !others.some((each) => appOf(each) === beside[1]
      && nodes.has(each.spec.nodeName!));
  return isFirst ? undefined : TOO_FAR;
}

/** Replays the simulation's event log and lists each binding that broke a
 *  scheduling rule when it was written. Missing nodes and unmet Pod affinity
 *  are ignored, because no scheduler can rule them out: a node or peer Pod may
 *  just have been deleted, or the peer's binding may have failed. */
export function brokenBindings(cluster: Cluster): readonly string[] {
  const nodes = new Map<string, v1.Node>();
  const pods = new Map<string, v1.Pod>();
  const found: string[] = [];
  const note = (entry: EntryOf<'stored'>): void => {
    const { after, key, resource, subresource } = entry;
    const objects: Map<string, ApiObject> = resource === 'nodes' ? nodes : pods;
    if (after === undefined) objects.delete(key);
    else objects.set(key, after);
    if (subresource !== 'binding') return;
    const pod = after as v1.Pod;
    const node = nodes.get(pod.spec.nodeName!);
    const reason = node && obstacle(pod, node, { nodes, pods });
    if (reason !== undefined && reason !== TOO_FAR) {
      found.push(`${key} on ${pod.spec.nodeName}: ${reason}`);
    }
  };
  for (const entry of cluster.entries()) {
    if (entry.kind !== 'stored') continue;
    if (entry.resource === 'nodes' || entry.resource === 'pods') note(entry);
  }
  return found;
}

/** Lists the pending Pods that would fit on some node. */
export function needlessWaits(cluster: Cluster): readonly string[] {
  const byName = <T extends v1.Node | v1.Pod>(name: string) =>
    new Map(cluster.objects<T>(name).map((each) => [each.metadata.name, each]));
  const nodes = byName<v1.Node>('nodes');
  const pods = byName<v1.Pod>('pods');
  return [...pods.values()].filter(({ spec }) => spec.nodeName === undefined)
    .flatMap((pod) => [...nodes.values()]
      .filter((node) => obstacle(pod, node, { nodes, pods }) === undefined)
      .map((node) => `${pod.metadata.name} fits on ${node.metadata.name}`));
}
