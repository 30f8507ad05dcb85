// Exports the simulated cloud: VMs, load balancers and routes behind an API.

export { Account } from './account.ts';
export { cloudApi } from './api.ts';
export { nodesInUse } from './balancers.ts';
export type { Balancer } from './balancers.ts';
export { healthChecks } from './health-checks.ts';
export { PROVIDERS } from './providers.ts';
export type { ProviderName } from './providers.ts';
