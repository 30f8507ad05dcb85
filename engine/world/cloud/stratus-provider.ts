// Stratus, a fictional cloud provider. Its load balancers have a host name and
// proxy to node ports, and a VM that stops is deleted.
// Upstream: the load balancers are like those of cloud-provider-aws.

import type { Provider } from './provider.ts';

export const stratus: Provider = {
  name: 'stratus',
  region: 'west',
  keepsStopped: false,
  ingressOf: (number) => ({ hostname: `lb-${number}.west.stratus.example` }),
};
