// Definitions that the Ingress controller shares with the API server, the nodes
// and the external traffic router: the controller's image, its annotations, and
// host matching.
// Upstream: api/networking/v1 and the documentation of ingress-nginx.

/** The name of the component that does the work of the Ingress controller's
 *  Pods on one node. */
export const INGRESS_CONTROLLER = 'ingress-controller';

/** The annotation that set an Ingress's class before `ingressClassName`
 *  existed. */
export const OLD_CLASS = 'kubernetes.io/ingress.class';

/** The prefix of the annotations that ingress-nginx reads. */
export const NGINX_PREFIX = 'nginx.ingress.kubernetes.io/';

/** The ingress-nginx annotations that the simulated controller supports. */
export const NGINX_ANNOTATIONS = [
  'rewrite-target', 'use-regex', 'ssl-redirect', 'force-ssl-redirect',
  'proxy-connect-timeout', 'proxy-read-timeout',
] as const;

/** Whether an image is the ingress-nginx controller, from any registry. */
export function isIngressImage(image: string): boolean {
  return /(^|\/)ingress-nginx\/controller([:@]|$)/.test(image);
}

/** Whether the host pattern of a rule or certificate matches a name. A '*'
 *  matches exactly one DNS label. */
export function coversHost(pattern: string, name: string): boolean {
  return pattern === name || pattern === wildcardOf(name);
}

/** Returns the wildcard that matches a name: '*.foo.com' for 'bar.foo.com'. */
export function wildcardOf(name: string): string {
  return name.replace(/^[^.]+(?=\.)/, '*');
}
