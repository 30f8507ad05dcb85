// The container runtimes that a node may have.

export { containerd } from './containerd.ts';
export { criO } from './cri-o.ts';
export type { RuntimeProfile, Range } from './runtime-profile.ts';
