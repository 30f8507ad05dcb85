// API reference examples for the object types and their common fields.

import type {
  ApiObject, appsv1, coordinationv1, discoveryv1, List, ObjectMeta, policyv1,
  ResourceVersion, v1, WatchEvent,
} from '#engine';
import {
  controllerrevisions, daemonsets, events, keyOf, limitranges,
  persistentvolumeclaims, persistentvolumes, poddisruptionbudgets,
  replicationcontrollers, resourcequotas, secrets, statefulsets,
} from '#engine';
import type { Examples } from './example.ts';

export const objects: Examples = {
  ApiObject(ctx, { pod, node }) {
    const kinds = ([pod, node] as ApiObject[]).map(({ kind }) => kind);
    ctx.log(kinds.join()); // Pod,Node
  },

  ObjectMeta(ctx, { pod }) {
    const { name, labels }: ObjectMeta = pod.metadata;
    ctx.log(`${name} of ${labels?.['app']}`); // web of web
  },

  async ResourceVersion(ctx, { pod }) {
    const seen: ResourceVersion = pod.metadata.resourceVersion;
    const { metadata } = await ctx.client.pods.get(keyOf(pod));
    ctx.log(`${metadata.resourceVersion === seen}`); // true
  },

  async List(ctx) {
    const found: List<v1.Node> = await ctx.client.nodes.list({ limit: 5 });
    ctx.log(`${found.kind}: ${found.items.length}`); // NodeList: 1
  },

  WatchEvent(ctx) {
    const tell = ({ type, object }: WatchEvent<v1.Node>) =>
      ctx.log(`${type} ${object.metadata.name}`); // ADDED node-1
    ctx.client.nodes.watch({}, (batch) => batch.slice(0, 1).forEach(tell));
  },

  'v1.Pod'(ctx, { pod }) {
    const { spec, status }: v1.Pod = pod;
    ctx.log(`${status.phase} on ${spec.nodeName}`); // Running on node-1
  },

  'v1.Node'(ctx, { node }) {
    const { spec, status }: v1.Node = node;
    const taints = spec.taints ?? [];
    ctx.log(`${taints.length} taints, ${status.capacity?.['cpu']} CPUs`);
    // 0 taints, 4 CPUs
  },

  async 'v1.Namespace'(ctx) {
    const space: v1.Namespace = await ctx.client.namespaces.get('default');
    ctx.log(`${space.status.phase}`); // Active
  },

  async 'v1.Event'(ctx) {
    const { items } = await ctx.client.resource(events).list();
    const count = ({ reason }: v1.Event) => reason === 'Started';
    ctx.log(`${items.filter(count).length} started`); // 1 started
  },

  async 'v1.Service'(ctx) {
    const { services } = ctx.client;
    const found: v1.Service = await services.get('default/kubernetes');
    ctx.log(`${found.spec.type}`); // ClusterIP
  },

  async 'v1.ServiceAccount'(ctx) {
    const { items } = await ctx.client.serviceAccounts.list();
    const keys = items.map((each: v1.ServiceAccount) => keyOf(each));
    ctx.log(`${keys.includes('default/default')}`); // true
  },

  async 'v1.Secret'(ctx) {
    const isLogin = ({ type }: v1.Secret) => type?.endsWith('basic-auth');
    const { items } = await ctx.client.resource(secrets).list();
    ctx.log(`${items.filter(isLogin).length} logins`); // 0 logins
  },

  async 'v1.ReplicationController'(ctx) {
    const { items } = await ctx.client.resource(replicationcontrollers).list();
    const isEmpty = ({ spec }: v1.ReplicationController) => spec.replicas === 0;
    ctx.log(`${items.filter(isEmpty).length} empty`); // 0 empty
  },

  async 'v1.ResourceQuota'(ctx) {
    const podsIn = ({ status }: v1.ResourceQuota) => status.used?.['pods'];
    const { items } = await ctx.client.resource(resourcequotas).list();
    ctx.log(`${items.map(podsIn).length} quotas`); // 0 quotas
  },

  async 'v1.LimitRange'(ctx) {
    const { items } = await ctx.client.resource(limitranges).list();
    const limits = items.flatMap(({ spec }: v1.LimitRange) => spec.limits);
    ctx.log(`${limits.length} limits`); // 0 limits
  },

  async 'v1.PersistentVolume'(ctx) {
    const isFree = ({ spec }: v1.PersistentVolume) => !spec.claimRef;
    const { items } = await ctx.client.resource(persistentvolumes).list();
    ctx.log(`${items.filter(isFree).length} free volumes`); // 0 free volumes
  },

  async 'v1.PersistentVolumeClaim'(ctx) {
    const { items } = await ctx.client.resource(persistentvolumeclaims).list();
    const isNew = ({ spec }: v1.PersistentVolumeClaim) => !spec.volumeName;
    ctx.log(`${items.filter(isNew).length} waiting`); // 0 waiting
  },

  async 'v1.Endpoints'(ctx) {
    const { endpoints } = ctx.client;
    const found: v1.Endpoints = await endpoints.get('default/kubernetes');
    ctx.log(`${found.subsets?.length} subset`); // 1 subset
  },

  async 'coordinationv1.Lease'(ctx) {
    const key = 'kube-node-lease/node-1';
    const lease: coordinationv1.Lease = await ctx.client.leases.get(key);
    ctx.log(`${lease.spec.leaseDurationSeconds} s`); // 40 s
  },

  async 'discoveryv1.EndpointSlice'(ctx) {
    const { items } = await ctx.client.endpointSlices.list();
    const slice: discoveryv1.EndpointSlice | undefined = items[0];
    ctx.log(`${slice?.endpoints?.length} endpoint`); // 1 endpoint
  },

  async 'appsv1.Deployment'(ctx) {
    const { items } = await ctx.client.deployments.list();
    const isPaused = ({ spec }: appsv1.Deployment) => spec.paused === true;
    ctx.log(`${items.filter(isPaused).length} paused`); // 0 paused
  },

  async 'appsv1.ReplicaSet'(ctx) {
    const { items } = await ctx.client.replicaSets.list();
    const isEmpty = ({ spec }: appsv1.ReplicaSet) => spec.replicas === 0;
    ctx.log(`${items.filter(isEmpty).length} empty`); // 0 empty
  },

  async 'appsv1.DaemonSet'(ctx) {
    const { items } = await ctx.client.resource(daemonsets).list();
    const isIdle = ({ status }: appsv1.DaemonSet) => status.numberReady === 0;
    ctx.log(`${items.filter(isIdle).length} without Pods`); // 0 without Pods
  },

  async 'appsv1.StatefulSet'(ctx) {
    const { items } = await ctx.client.resource(statefulsets).list();
    const isNew = ({ status }: appsv1.StatefulSet) => status.replicas === 0;
    ctx.log(`${items.filter(isNew).length} empty`); // 0 empty
  },

  async 'appsv1.ControllerRevision'(ctx) {
    const { items } = await ctx.client.resource(controllerrevisions).list();
    const isFirst = (each: appsv1.ControllerRevision) => each.revision === 1;
    ctx.log(`${items.filter(isFirst).length} sets`); // 0 sets
  },

  async 'policyv1.PodDisruptionBudget'(ctx) {
    const { items } = await ctx.client.resource(poddisruptionbudgets).list();
    const all: readonly policyv1.PodDisruptionBudget[] = items;
    ctx.log(`${all.length} budgets`); // 0 budgets
  },
};
