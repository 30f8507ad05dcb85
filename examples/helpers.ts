// API reference examples for the helper functions that inspect objects.

import type { Amounts, HostPort, NodeName } from '#engine';
import {
  allocatable, conditionOf, controllerOf, findUntolerated, fitsNode,
  hostPorts, isActive, isFinished, isOwnedBy, isPodReady, isSidecar,
  isTerminating, keyOf, keyParts, ln, matches, matchesNodeSelector,
  matchesText, milliValue, ownerReferenceTo, parseQuantity, podRequests,
  portsClash, preferredWeight, readyStatus, setCondition, tolerates,
  toleratedSeconds,
} from '#engine';
import type { Examples } from './example.ts';

export const helpers: Examples = {
  keyOf(ctx, { pod, node }) {
    ctx.log(keyOf(pod)); // default/web
    ctx.log(keyOf(node)); // node-1
  },

  keyParts(ctx) {
    const { namespace, name } = keyParts('default/web');
    ctx.log(`${name} in ${namespace}`); // web in default
  },

  conditionOf(ctx, { node }) {
    const ready = conditionOf(node, 'Ready');
    ctx.log(`${ready?.reason}`); // KubeletReady
  },

  isPodReady(ctx, { pod }) {
    ctx.log(`${isPodReady(pod)}`); // true
  },

  readyStatus(ctx, { node }) {
    ctx.log(`${readyStatus(node)}`); // True
  },

  setCondition(ctx, { pod }) {
    const seen = { type: 'Seen', status: 'True' };
    const conditions = setCondition(pod.status.conditions, seen as never);
    ctx.log(`${conditions.at(-1)?.type}`); // Seen
  },

  controllerOf(ctx, { pod }) {
    const owner = controllerOf(pod);
    ctx.log(`${owner?.kind}`); // undefined
  },

  isOwnedBy(ctx, { pod, node }) {
    ctx.log(`${isOwnedBy(pod, node)}`); // false
  },

  ownerReferenceTo(ctx, { node }) {
    const { kind, name, controller } = ownerReferenceTo(node);
    ctx.log(`${kind} ${name}, ${controller}`); // Node node-1, true
  },

  allocatable(ctx, { node }) {
    const has: Amounts = allocatable(node);
    ctx.log(`${has['cpu']} and ${has['pods']}`); // 4000 and 110000
  },

  podRequests(ctx, { pod }) {
    ctx.log(`${podRequests(pod)['cpu']}`); // 100
  },

  hostPorts(ctx, { pod }) {
    const taken: readonly HostPort[] = hostPorts(pod);
    ctx.log(taken.map(({ port }) => port).join()); // 8080
  },

  portsClash(ctx, { pod }) {
    const [taken] = hostPorts(pod);
    const wanted = { ip: '10.0.0.1', protocol: 'TCP', port: 8080 };
    ctx.log(`${portsClash(taken!, wanted)}`); // true
  },

  isActive(ctx, { pod }) {
    ctx.log(`${isActive(pod)}`); // true
  },

  isFinished(ctx) {
    const job = { status: { phase: 'Succeeded' as const } };
    ctx.log(`${isFinished(job)}`); // true
  },

  isSidecar(ctx, { pod }) {
    ctx.log(`${pod.spec.containers.some(isSidecar)}`); // false
  },

  isTerminating(ctx, { pod }) {
    ctx.log(`${isTerminating(pod)}`); // false
  },

  parseQuantity(ctx) {
    ctx.log(`${parseQuantity('100m')}`); // 0.1
    ctx.log(`${parseQuantity('1Ki')}`); // 1024
  },

  milliValue(ctx) {
    ctx.log(`${milliValue('1500m')}`); // 1500
    ctx.log(`${milliValue('2')}`); // 2000
  },

  matches(ctx, { pod }) {
    const selector = { matchLabels: { app: 'web' } };
    ctx.log(`${matches(selector, pod)}`); // true
  },

  matchesText(ctx, { pod }) {
    const { labels } = pod.metadata;
    ctx.log(`${matchesText('app in (web,api)', labels)}`); // true
    ctx.log(`${matchesText('!app', labels)}`); // false
  },

  tolerates(ctx) {
    const taint = { key: 'disk', effect: 'NoSchedule' } as const;
    const toleration = { key: 'disk', operator: 'Exists' };
    ctx.log(`${tolerates(toleration, taint)}`); // true
  },

  findUntolerated(ctx, { pod }) {
    const taints = [{ key: 'disk', effect: 'NoSchedule' }] as const;
    const { tolerations } = pod.spec;
    ctx.log(`${findUntolerated(taints, tolerations, ['NoSchedule'])?.key}`);
    // disk
  },

  toleratedSeconds(ctx, { pod }) {
    const key = 'node.kubernetes.io/unreachable';
    const taints = [{ key, effect: 'NoExecute' }] as const;
    ctx.log(`${toleratedSeconds(taints, pod.spec.tolerations)} s`); // 300 s
  },

  fitsNode(ctx, { pod, node }) {
    ctx.log(`${fitsNode(pod, node)}`); // true
  },

  matchesNodeSelector(ctx, { node }) {
    const hasOs = { key: 'kubernetes.io/os', operator: 'Exists' };
    const nodeSelectorTerms = [{ matchExpressions: [hasOs] }];
    ctx.log(`${matchesNodeSelector({ nodeSelectorTerms }, node)}`); // true
  },

  preferredWeight(ctx, { pod, node }) {
    ctx.log(`${preferredWeight(pod, node)}`); // 10
  },

  ln(ctx) {
    ctx.log(ln(10).toFixed(3)); // 2.303
  },

  NodeName(ctx, { pod }) {
    const on: NodeName | undefined = pod.spec.nodeName;
    ctx.log(`${on}`); // node-1
  },
};
