// Parts of a cluster whose names are answered by Pods (`dns: 'pods'`).

import { kubeadm, nameServer } from '../addons/dns/index.ts';
import type { LatePart, Part } from '../cluster/slots.ts';
import { imageName } from '../machinery/api/image-name.ts';
import type * as v1 from '../machinery/api/v1.ts';
import { NODE_DNS } from '../machinery/dns/message.ts';
import { routeTo } from '../machinery/packets/addresses.ts';
import { internet, INTERNET_ROUTES } from '../world/internet/index.ts';

/** Starts on each node that gets a container of CoreDNS. */
export const nameServerPart: LatePart = {
  name: 'dns', component: nameServer, on: 'its node', isChecked: true,
  wiring: () => ({ upstream: routeTo(NODE_DNS) }),
  resource: 'pods',
  isFor: (pod) => (pod as v1.Pod).spec.containers
    .some(({ image = '' }) => imageName(image) === 'coredns'),
};

export const dnsWorld: readonly Part[] = [{
  name: 'kubeadm', slot: 'kubeadm', machine: 'outside', component: kubeadm,
  wiring: { api: 'kube-apiserver' },
}, {
  name: 'internet', slot: 'internet', machine: 'internet', component: internet,
  wiring: {}, listens: INTERNET_ROUTES,
}];
