// Captions for cloud clusters: provider API calls, the
// cloud-controller-manager's writes, and the cleanup of a deleted Node's Pods.
import { conditionOf } from '../../../engine/index.ts';
import type { EntryOf, v1 } from '../../../engine/index.ts';
import { addressOf, CLOUD_TAINTS, PENDING, shortKey } from './object-cards.ts';
import type { Captions } from './figure-data.ts';
import { CLOUD_MANAGER, deskOf, quoted } from './component-names.ts';

const MANAGER = `The ${CLOUD_MANAGER}`;

type Words = readonly [says: string, because: string, sheet: string];

function aboutMachine(op: string, name: string, isYes: boolean): Words {
  if (op === 'instanceExists') {
    return [
      `${MANAGER} asks the provider whether *${name}* exists: ${
        isYes ? 'yes' : 'no'}.`,
      isYes ? 'It asks again every 5 s, for as long as the node is not ready.'
        : 'Silence may mean anything. This answer means that nothing runs '
          + 'there.',
      `${name} exists? ${isYes ? 'yes' : 'no'}`,
    ];
  }
  return [
    `${MANAGER} asks the provider whether *${name}* is stopped: ${
      isYes ? 'yes' : 'no'}.`,
    isYes ? 'It may be started again, so its Node stays.'
      : 'The provider lists it as running, and cannot see inside.',
    `${name} is off? ${isYes ? 'yes' : 'no'}`,
  ];
}

function answered({ op, target, detail }: EntryOf<'cloud'>): Words {
  const name = shortKey(target);
  switch (op) {
    case 'instanceExists': case 'instanceShutdown':
      return aboutMachine(op, name, detail === 'yes');
    case 'instanceMetadata': return [
      `${MANAGER} asks the provider what kind of machine *${name}* is.`,
      'The answer has its zone, its size and its addresses.', 'where is it?',
    ];
    case 'ensureLoadBalancer': return [
      `The provider has a load balancer ready for *${name}*.`,
      `Its address is ${detail}. It sends requests to a port of each node.`,
      'a balancer, please',
    ];
    case 'updateLoadBalancer': return [
      `The load balancer of *${name}* is told which nodes there are now.`,
      'It knows machines, and nothing of Pods.', 'these nodes',
    ];
    case 'ensureLoadBalancerDeleted': return [
      `The provider takes the load balancer of *${name}* down.`,
      'Otherwise it would stay on the bill.', 'take it down',
    ];
    case 'createRoute': return [
      `The provider's network learns the way to the Pods of *${name}*.`,
      'Each node has a range of addresses, and a route leads there.',
      'a route, please',
    ];
    case 'deleteRoute': return [
      `The provider's network forgets the way to the Pods of *${name}*.`,
      'The machine is gone, or no Node has that range any more.',
      'drop the route',
    ];
    case 'getLoadBalancer': return [
      `${MANAGER} asks the provider whether *${name}* has a load balancer.`,
      'What it has ordered, it has to give back.', 'any balancer?',
    ];
    default: return [
      `${MANAGER} asks the provider for its routes.`,
      'It compares them with the Nodes.', 'which routes?',
    ];
  }
}

function healthTelling({ target, detail }: EntryOf<'cloud'>): Captions {
  const [node, verdict] = detail.split(' ');
  const balancer = `load balancer of *${shortKey(target)}*`;
  return {
    travel: 'alone', doing: '',
    ...(verdict === 'healthy' ? {
      says: `*${node}* passes the health checks of the ${balancer}.`,
      because: 'The balancer asks the machine itself, and not the API server.',
    } : {
      says: `The ${balancer} sends nothing more to *${node}*.`,
      because: 'Its own health checks have failed. It tells the cluster '
        + 'nothing of that.',
    }),
  };
}

export function providerTelling(entry: EntryOf<'cloud'>): Captions {
  const { op, target, result, detail } = entry;
  if (op === 'healthCheck') return healthTelling(entry);
  const doing = 'asks the provider';
  if (result === 'ok') {
    const [says, because, sheet] = answered(entry);
    return { travel: 'asks', says, because, sheet, doing };
  }
  const about = op === 'listRoutes' ? 'for its routes'
    : `${op === 'ensureLoadBalancer' ? 'for a load balancer for' : 'about'} *${
      shortKey(target)}*`;
  return {
    travel: 'unanswered', sheet: 'in vain', doing,
    says: `${MANAGER} asks ${about}, in vain.`,
    because: `It will ask again. The error: ${quoted(detail)}`,
  };
}

type Stored = EntryOf<'stored'>;

function hasTaint(node: v1.Node | undefined, name: string): boolean {
  return (node?.spec.taints ?? []).some(({ key }) => (
    key === CLOUD_TAINTS + name));
}

function lacksRoute(node: v1.Node): boolean {
  return conditionOf(node, 'NetworkUnavailable')?.reason === 'NoRouteCreated'
    && (node.spec.taints ?? []).some(({ key }) => (
      key === 'node.kubernetes.io/network-unavailable'));
}

function nodeWords(entry: Stored, name: string): Words | undefined {
  const before = entry.before as v1.Node | undefined;
  const after = entry.after as v1.Node | undefined;
  if (before === undefined && hasTaint(after, 'uninitialized')) {
    return [
      `*${name}* introduces itself, with a mark that keeps Pods away.`,
      'Its kubelet does not know its zone, and leaves that to whoever can ask.',
      `I am ${name}`,
    ];
  }
  if (after && lacksRoute(after) && !(before && lacksRoute(before))) {
    return [
      `*${name}* gets a mark: the provider's network has no route there.`,
      'That keeps new Pods away. It does not say that the machine is gone.',
      `${name}: no route`,
    ];
  }
  if (deskOf(entry.by) !== CLOUD_MANAGER) return undefined;
  if (after === undefined) {
    return [
      `${MANAGER} deletes the Node *${name}*.`,
      'Its Pods are still written, each for a node that there is not.',
      `${name} is gone`,
    ];
  }
  if (hasTaint(before, 'uninitialized') && !hasTaint(after, 'uninitialized')) {
    return [
      `*${name}* gets its labels, and loses the mark “uninitialized”.`,
      'Now the scheduler can tell in which zone it stands.', `${name}: labels`,
    ];
  }
  if (hasTaint(before, 'shutdown') !== hasTaint(after, 'shutdown')) {
    return hasTaint(after, 'shutdown') ? [
      `*${name}* gets the mark “shutdown”.`,
      'It keeps new Pods away, and sends none away sooner.', `${name}: stopped`,
    ] : [
      `*${name}* loses the mark “shutdown”.`, 'Its kubelet says Ready again.',
      'a mark less',
    ];
  }
  const [was, is] = [before, after].map((node) => (
    node && conditionOf(node, 'NetworkUnavailable')?.status));
  if (was === is) return undefined;
  return is === 'False' ? [
    `${MANAGER} writes that *${name}* has its route.`,
    'Pods on other machines can reach its Pods.', `${name}: has a route`,
  ] : [
    `${MANAGER} writes that *${name}* has no route.`,
    'The provider has not made the one that it asked for.',
    `${name}: no route`,
  ];
}

function serviceWords(entry: Stored, name: string): Words | undefined {
  const [was, is] = [entry.before, entry.after].map((service) => (
    service && addressOf(service as v1.Service)));
  if (was === undefined && is === PENDING) {
    return [
      `*${name}* is written down. Its address outside is ${PENDING}.`,
      'The API server has given it a port on each node, and asked nobody.',
      `create ${name}`,
    ];
  }
  if (deskOf(entry.by) !== CLOUD_MANAGER) return undefined;
  if (is !== undefined && is !== PENDING && is !== was) {
    return [
      `${MANAGER} writes the address into *${name}*.`,
      `Only now does kubectl show ${is}.`, 'its address',
    ];
  }
  const [held = 0, holds = 0] = [entry.before, entry.after].map((service) => (
    service?.metadata.finalizers?.length));
  return holds > held ? [
    `${MANAGER} puts a finalizer on *${name}*.`,
    'The Service cannot vanish before its load balancer is taken down.',
    'wait for me',
  ] : undefined;
}

function orphanWords(entry: Stored, name: string): Words | undefined {
  const pod = (entry.after ?? entry.before) as v1.Pod;
  const isOrphan = entry.by.startsWith('pod-garbage-collector')
    && conditionOf(pod, 'DisruptionTarget')?.reason === 'DeletionByPodGC';
  if (!isOrphan) return undefined;
  if (entry.subresource === 'status') {
    return [
      `The pod-garbage-collector gives *${name}* up: Failed.`,
      `It has missed the Node ${pod.spec.nodeName} for 40 s. No toleration `
        + 'counts here.', `${name}: Failed`,
    ];
  }
  return entry.after === undefined ? [
    `*${name}* is struck off.`,
    'No kubelet is left that could confirm its end.', `${name} is gone`,
  ] : undefined;
}

/** Returns the caption for a cloud-specific write, or undefined for any other
 *  write. */
export function cloudWriteTelling(entry: Stored): Captions | undefined {
  const name = shortKey(entry.key);
  const { resource, before, after } = entry;
  const found = resource === 'nodes' ? nodeWords(entry, name)
    : resource === 'services' ? serviceWords(entry, name)
      : resource === 'pods' ? orphanWords(entry, name) : undefined;
  if (found === undefined) return undefined;
  const [says, because, sheet] = found;
  const doing = after === undefined ? `strikes off ${name}`
    : before !== undefined ? `writes about ${name}`
      : resource === 'nodes' ? 'introduces its machine' : `hands in ${name}`;
  return { travel: 'writes', says, because, sheet, doing };
}
