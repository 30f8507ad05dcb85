// The types of NetworkPolicies, which restrict traffic to and from Pods.
// Upstream: api/networking/v1/types.go. Same fields, spelling and order.

import { defineResource } from './kind.ts';
import type { IntOrString, LabelSelector, NamespacedObject } from './meta.ts';

export interface NetworkPolicy extends NamespacedObject {
  readonly spec: NetworkPolicySpec;
}

export interface NetworkPolicySpec {
  /** The Pods that the policy applies to. An empty selector matches all Pods in
   *  the namespace. */
  readonly podSelector?: LabelSelector;
  readonly ingress?: readonly NetworkPolicyIngressRule[];
  readonly egress?: readonly NetworkPolicyEgressRule[];
  readonly policyTypes?: readonly string[];
}

export interface NetworkPolicyIngressRule {
  readonly ports?: readonly NetworkPolicyPort[];
  readonly from?: readonly NetworkPolicyPeer[];
}

export interface NetworkPolicyEgressRule {
  readonly ports?: readonly NetworkPolicyPort[];
  readonly to?: readonly NetworkPolicyPeer[];
}

export interface NetworkPolicyPort {
  readonly protocol?: string;
  readonly port?: IntOrString;
  readonly endPort?: number;
}

export interface NetworkPolicyPeer {
  readonly podSelector?: LabelSelector;
  readonly namespaceSelector?: LabelSelector;
  readonly ipBlock?: IPBlock;
}

export interface IPBlock {
  readonly cidr: string;
  readonly except?: readonly string[];
}

export const networkpolicies = defineResource<NetworkPolicy>(
  'networking.k8s.io/v1', 'NetworkPolicy', { shortNames: ['netpol'] },
);
