// Names that the figure has for who works in a cluster.
import type { Absent } from './figure.ts';

/** 'kube-scheduler' is the scheduler to everybody. */
export function roleOf(actor: string): string {
  const [role = actor] = actor.replace(/^controllers\//, '').split('/');
  return RESIDENTS.includes(role) ? role : role.replace(/^kube-/, '');
}

/** Components that work on a machine beside its kubelet, each as ROLE/NODE. */
export const RESIDENTS: readonly string[] = [
  'kube-proxy', 'dns', 'ingress-controller', 'network-policy',
];

/** Finds the machine of such a component; undefined for all others. */
export function homeOf(actor: string): string | undefined {
  const [role = '', node] = actor.split('/');
  return RESIDENTS.includes(role) ? node : undefined;
}

/** Words for the slots that have replicas, in the order of pictures. */
export const SEATS: Readonly<Record<string, string>> = {
  etcd: 'etcd', 'kube-apiserver': 'API server', 'kube-scheduler': 'scheduler',
  'kube-controller-manager': 'manager',
};

/** Actor that is the provider's API. */
export const PROVIDER = 'cloud';
export const CLOUD_MANAGER = 'cloud-controller-manager';
const CLOUD_LOOP
  = /^(cloud-node(-lifecycle)?|node-route|service-lb)-controller/;

/** Finds who stands for an actor: loops that ask a provider share a desk. */
export function deskOf(actor: string): string {
  return CLOUD_LOOP.test(actor) ? CLOUD_MANAGER : actor;
}

/** Words for those whose name is no noun. */
const TITLES: Readonly<Record<string, string>> = {
  dns: 'name server', 'network-policy': 'policy agent',
};

/** Finds the machine of a kubelet or of its runtime; undefined for others. */
export function machineOf(actor: string): string | undefined {
  const found = /^(?:kubelet|container-runtime|shim)\/(.+)$/.exec(actor);
  return found?.[1];
}

/** Tells whether an actor runs the learner's code. `yours` is one component,
 *  such as 'dns/node-1', or a slot such as 'dns', which covers all machines. */
export function runsYours(actor: string, yours?: string): boolean {
  return actor === yours || actor.split('/')[0] === yours;
}

/** 'the kubelet of node-1', 'your scheduler' */
export function called(actor: string, yours?: string): string {
  const machine = machineOf(actor);
  const role = machine === undefined ? roleOf(actor) : 'kubelet';
  if (runsYours(actor, yours)) return `your ${role}`;
  if (machine !== undefined) return `the kubelet of ${machine}`;
  const home = homeOf(actor);
  if (home !== undefined) return `the ${TITLES[role] ?? role} of ${home}`;
  const [, slot = '', place] = /^(.+)\/(cp-\d)$/.exec(actor) ?? [];
  if (place !== undefined) return `the ${SEATS[slot] ?? role} of ${place}`;
  return role === 'kubectl' || role === 'etcd' ? role : `the ${role}`;
}

/** '1 Pod', '3 Pods' */
export function podsText(count: number): string {
  return `${count} Pod${count === 1 ? '' : 's'}`;
}

/** Words for why a component does not work. */
export const AWAY: Readonly<Record<Absent['why'], string>> = {
  crashed: 'has crashed', paused: 'stands still', 'cut off': 'is cut off',
  'has no leader': 'has no leader',
};

/** Letters of a message that stand above a picture; the table has all. */
const QUOTE_MAX = 70;

export function quoted(text: string): string {
  const [line = ''] = text.split('\n');
  return line.length <= QUOTE_MAX ? line
    : `${line.slice(0, line.lastIndexOf(' ', QUOTE_MAX))} …`;
}
