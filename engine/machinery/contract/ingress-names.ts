// Names that the Ingress controller shares with the API server, the machines
// and the cluster's front: its image, its annotations, and hosts of rules.
// Upstream: api/networking/v1 and the documentation of ingress-nginx.

/** Slot of the component that works for the controller's Pods on a node. */
export const INGRESS_CONTROLLER = 'ingress-controller';

/** Annotation that named an Ingress's class before `ingressClassName`. */
export const OLD_CLASS = 'kubernetes.io/ingress.class';

/** Beginning of the annotations that ingress-nginx reads. */
export const NGINX_PREFIX = 'nginx.ingress.kubernetes.io/';

/** Annotations of ingress-nginx that this cluster's controller heeds. */
export const NGINX_ANNOTATIONS = [
  'rewrite-target', 'use-regex', 'ssl-redirect', 'force-ssl-redirect',
  'proxy-connect-timeout', 'proxy-read-timeout',
] as const;

/** Tells whether an image is ingress-nginx's, from whichever registry. */
export function isIngressImage(image: string): boolean {
  return /(^|\/)ingress-nginx\/controller([:@]|$)/.test(image);
}

/** Tells whether a rule's or a certificate's host stands for a name. Its '*'
 *  stands for exactly one label. */
export function coversHost(pattern: string, name: string): boolean {
  return pattern === name || pattern === wildcardOf(name);
}

/** Gives the one wildcard that covers a name: '*.foo.com' for 'bar.foo.com'. */
export function wildcardOf(name: string): string {
  return name.replace(/^[^.]+(?=\.)/, '*');
}
