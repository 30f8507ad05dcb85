// Components of the cluster's network. Each starts with the first object that
// it looks after, so a cluster without a Service has none of them.

import { ingressController, isControllerPod } from '../addons/ingress/index.ts';
import { CONTROLLER_MANAGER } from '../cluster/slots.ts';
import type { LatePart } from '../cluster/slots.ts';
import { nodeIpamController }
  from '../control-plane/controller-manager/node/node-ipam.ts';
import { keyOf } from '../machinery/api/key.ts';
import { INGRESS_CONTROLLER } from '../machinery/contract/ingress-names.ts';
import { kubeProxy } from '../node/kube-proxy/index.ts';
import { networkPolicyAgent } from '../node/network-policy/index.ts';

export const networkParts: readonly LatePart[] = [{
  name: 'network-policy', component: networkPolicyAgent, on: 'every node',
  wiring: (node) => ({ firewall: `firewall/${node}` }),
  resource: 'networkpolicies.networking.k8s.io',
}, {
  name: 'node-ipam-controller', component: nodeIpamController,
  group: CONTROLLER_MANAGER, resource: 'nodes', flag: 'allocate-node-cidrs',
}, {
  name: 'kube-proxy', component: kubeProxy, on: 'every node',
  wiring: (node) => ({ netfilter: `netfilter/${node}` }),
  resource: 'services',
  isFor: (service) => keyOf(service) !== 'default/kubernetes',
}, {
  name: INGRESS_CONTROLLER, component: ingressController, on: 'its node',
  resource: 'pods', isFor: isControllerPod,
}];
