// Container runtimes that fit the kubelet's CRI.

export { productOf, runtimeComplaint } from './runtime-config.ts';
export type { RuntimeChoice } from './runtime-config.ts';
export { containerRuntime } from './runtime.ts';
export type { RuntimeContext } from './runtime.ts';
