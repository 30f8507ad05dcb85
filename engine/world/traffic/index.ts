// Those for whom all of it is done: the users of the simulated app.

export { Frontend, readyEndpointsOf } from './load-balancer.ts';
export type { CloudBalancer, ClusterView } from './load-balancer.ts';
export type { TrafficRequest } from './request.ts';
export { traffic } from './traffic.ts';
export { FRONT } from './user.ts';
export type { TrafficContext } from './user.ts';
