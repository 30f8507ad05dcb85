// Cumulus, a fictional cloud provider. Its load balancers pass packets through
// with the load balancer IP as the destination, and stopped VMs continue to
// exist.
// Upstream: similar to cloud-provider-gcp.

import type { Provider } from './provider.ts';

export const cumulus: Provider = {
  name: 'cumulus',
  region: 'north',
  keepsStopped: true,
  // Numbers the load balancer IPs, skipping 198.51.100.10, which the simulated
  // example.com uses.
  ingressOf: (number) => ({
    ip: `198.51.100.${number < 10 ? number : number + 1}`, ipMode: 'VIP',
  }),
};
