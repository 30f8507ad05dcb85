// Exports the simulated cloud: VMs, load balancers and routes behind an API.

export { Account } from './account.ts';
export { cloudApi } from './api.ts';
export { nodesInUse } from './load-balancers.ts';
export type { Balancer } from './load-balancers.ts';
export { healthChecks } from './health-checks.ts';
export { PROVIDERS } from './providers.ts';
export type { ProviderName } from './providers.ts';
