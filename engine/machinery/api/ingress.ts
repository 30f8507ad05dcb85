// The types of Ingresses, which route external HTTP requests to Services.
// Upstream: api/networking/v1/types.go. Same fields, spelling and order.

import { defineResource } from './kind.ts';
import type { ApiObject, NamespacedObject } from './meta.ts';
import type { TypedLocalObjectReference } from './persistent-volume-claim.ts';

export interface Ingress extends NamespacedObject {
  readonly spec: IngressSpec;
  readonly status: IngressStatus;
}

export interface IngressSpec {
  readonly ingressClassName?: string;
  /** The backend for requests that match no rule. */
  readonly defaultBackend?: IngressBackend;
  readonly tls?: readonly IngressTLS[];
  readonly rules?: readonly IngressRule[];
}

export interface IngressTLS {
  readonly hosts?: readonly string[];
  readonly secretName?: string;
}

export interface IngressRule {
  readonly host?: string;
  readonly http?: HTTPIngressRuleValue;
}

export interface HTTPIngressRuleValue {
  readonly paths: readonly HTTPIngressPath[];
}

export interface HTTPIngressPath {
  readonly path?: string;
  readonly pathType: string;
  readonly backend: IngressBackend;
}

export interface IngressBackend {
  readonly service?: IngressServiceBackend;
  readonly resource?: TypedLocalObjectReference;
}

export interface IngressServiceBackend {
  readonly name: string;
  readonly port?: ServiceBackendPort;
}

export interface ServiceBackendPort {
  readonly name?: string;
  readonly number?: number;
}

export interface IngressStatus {
  readonly loadBalancer?: IngressLoadBalancerStatus;
}

export interface IngressLoadBalancerStatus {
  readonly ingress?: readonly IngressLoadBalancerIngress[];
}

export interface IngressLoadBalancerIngress {
  readonly ip?: string;
  readonly hostname?: string;
  readonly ports?: readonly IngressPortStatus[];
}

export interface IngressPortStatus {
  readonly port: number;
  readonly protocol: string;
  readonly error?: string;
}

/** Names the controller that implements the Ingresses of this class. */
export interface IngressClass extends ApiObject {
  readonly spec: IngressClassSpec;
}

export interface IngressClassSpec {
  readonly controller?: string;
  readonly parameters?: IngressClassParametersReference;
}

export interface IngressClassParametersReference {
  readonly apiGroup?: string;
  readonly kind: string;
  readonly name: string;
  readonly scope: string;
  readonly namespace?: string;
}

export const ingressclasses = defineResource<IngressClass>(
  'networking.k8s.io/v1', 'IngressClass', { namespaced: false },
);

export const ingresses = defineResource<Ingress>(
  'networking.k8s.io/v1', 'Ingress', { shortNames: ['ing'] },
);
