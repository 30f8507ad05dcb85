// API reference examples for the resource constants, such as `pods`, which are
// passed to informers and clients.

import {
  configmaps, controllerrevisions, daemonsets, deployments, endpoints,
  endpointslices, events, keyOf, leases, limitranges, namespaces, nodes,
  persistentvolumeclaims, persistentvolumes, poddisruptionbudgets, pods,
  priorityclasses, replicasets, replicationcontrollers, resourcequotas, secrets,
  serviceaccounts, services, statefulsets,
} from '#engine';
import type { Examples } from './example.ts';

export const resources: Examples = {
  pods(ctx) {
    const informer = ctx.informer(pods, { namespace: 'default' });
    informer.onAdd((pod) => ctx.log(keyOf(pod))); // default/web
  },

  nodes(ctx) {
    const informer = ctx.informer(nodes);
    informer.onAdd((node) => ctx.log(keyOf(node))); // node-1
  },

  async namespaces(ctx) {
    const informer = ctx.informer(namespaces);
    await informer.synced;
    ctx.log(`${informer.get('default')?.status.phase}`); // Active
  },

  configmaps(ctx) {
    const informer = ctx.informer(configmaps, { namespace: 'default' });
    informer.onAdd((map) => ctx.log(keyOf(map)));
    // default/kube-root-ca.crt
  },

  services(ctx) {
    const informer = ctx.informer(services);
    informer.onAdd((each) => ctx.log(keyOf(each))); // default/kubernetes
  },

  serviceaccounts(ctx) {
    const here = { namespace: 'default' };
    const informer = ctx.informer(serviceaccounts, here);
    informer.onAdd((each) => ctx.log(keyOf(each))); // default/default
  },

  leases(ctx) {
    const informer = ctx.informer(leases, { namespace: 'kube-node-lease' });
    informer.onAdd((lease) => ctx.log(keyOf(lease)));
    // kube-node-lease/node-1
  },

  async events(ctx) {
    const { items } = await ctx.client.resource(events).list();
    const scheduled = items.find(({ reason }) => reason === 'Scheduled');
    ctx.log(`${scheduled?.involvedObject.name}`); // web
  },

  endpoints(ctx) {
    const informer = ctx.informer(endpoints);
    informer.onAdd((each) => ctx.log(keyOf(each))); // default/kubernetes
  },

  endpointslices(ctx) {
    const informer = ctx.informer(endpointslices);
    informer.onAdd((slice) => ctx.log(keyOf(slice))); // default/kubernetes
  },

  async deployments(ctx) {
    const informer = ctx.informer(deployments);
    await informer.synced;
    ctx.log(`${informer.list().length} Deployments`); // 0 Deployments
  },

  async replicasets(ctx) {
    const informer = ctx.informer(replicasets);
    await informer.synced;
    ctx.log(`${informer.list().length} ReplicaSets`); // 0 ReplicaSets
  },

  async priorityclasses(ctx) {
    const informer = ctx.informer(priorityclasses);
    await informer.synced;
    ctx.log(`${informer.list().length} of them`); // 2 of them
  },

  async secrets(ctx) {
    const informer = ctx.informer(secrets);
    await informer.synced;
    ctx.log(`${informer.list().length} Secrets`); // 0 Secrets
  },

  async poddisruptionbudgets(ctx) {
    const informer = ctx.informer(poddisruptionbudgets);
    await informer.synced;
    ctx.log(`${informer.list().length} budgets`); // 0 budgets
  },

  async replicationcontrollers(ctx) {
    const informer = ctx.informer(replicationcontrollers);
    await informer.synced;
    ctx.log(`${informer.list().length} old sets`); // 0 old sets
  },

  async resourcequotas(ctx) {
    const informer = ctx.informer(resourcequotas);
    await informer.synced;
    ctx.log(`${informer.list().length} quotas`); // 0 quotas
  },

  async limitranges(ctx) {
    const informer = ctx.informer(limitranges);
    await informer.synced;
    ctx.log(`${informer.list().length} ranges`); // 0 ranges
  },

  async persistentvolumes(ctx) {
    const informer = ctx.informer(persistentvolumes);
    await informer.synced;
    ctx.log(`${informer.list().length} volumes`); // 0 volumes
  },

  async persistentvolumeclaims(ctx) {
    const informer = ctx.informer(persistentvolumeclaims);
    await informer.synced;
    ctx.log(`${informer.list().length} claims`); // 0 claims
  },

  async daemonsets(ctx) {
    const informer = ctx.informer(daemonsets);
    await informer.synced;
    ctx.log(`${informer.list().length} DaemonSets`); // 0 DaemonSets
  },

  async statefulsets(ctx) {
    const informer = ctx.informer(statefulsets);
    await informer.synced;
    ctx.log(`${informer.list().length} StatefulSets`); // 0 StatefulSets
  },

  async controllerrevisions(ctx) {
    const informer = ctx.informer(controllerrevisions);
    await informer.synced;
    ctx.log(`${informer.list().length} revisions`); // 0 revisions
  },
};
