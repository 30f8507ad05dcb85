// The entry point for running one simulated machine in a real cluster, with its
// simulation kernel, container runtime and programs.

export { defaultDependencies } from '../assembly/full-cluster.ts';
export { Builder } from '../cluster/create-cluster.ts';
export type { NodeSpec } from '../cluster/options.ts';
export { REGISTRY } from '../cluster/slots.ts';
export type { Kernel } from '../kernel/kernel.ts';
export type { Step } from '../kernel/sequence.ts';
export { VERBS_AT_HAND } from '../kubectl/index.ts';
