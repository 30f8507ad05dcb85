// The types of networking.k8s.io/v1. Import them as a namespace, as in Go:
// `import type * as networkingv1 from '…/api/networkingv1.ts'`.

export * from './ingress.ts';
export * from './network-policy.ts';
