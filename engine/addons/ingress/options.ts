// Parses the flags of an Ingress controller Pod and decides which Ingresses it
// serves.
// Upstream: ingress-nginx's flags, and GetIngressClass of its store. The
// defaults match upstream's. Flags that are not read here are ignored.

import type { ApiObject, Key } from '../../machinery/api/meta.ts';
import type { Ingress, IngressClass } from '../../machinery/api/ingress.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import type { Lister } from '../../machinery/cache/informer.ts';
import { isIngressImage, NGINX_PREFIX, OLD_CLASS }
  from '../../machinery/contract/ingress-names.ts';
import type { NGINX_ANNOTATIONS }
  from '../../machinery/contract/ingress-names.ts';

export interface ControllerOptions {
  /** The controller serves IngressClasses whose `spec.controller` has this
   *  value. */
  readonly controllerClass: string;
  /** The controller serves Ingresses whose legacy class annotation has this
   *  value. */
  readonly ingressClass: string;
  readonly takesClassless: boolean;
  /** The Service whose addresses are published in the Ingress status. If '',
   *  the IPs of the controller's nodes are published instead. */
  readonly publishService: Key;
}

export function isControllerPod(pod: ApiObject): boolean {
  return containerOf(pod as v1.Pod) !== undefined;
}

export function optionsOf(pod: v1.Pod): ControllerOptions {
  const { command = [], args = [] } = containerOf(pod) ?? {};
  const flags = new Map([...command, ...args].map((arg) => {
    const [name, value = 'true'] = arg.split('=');
    return [name, value];
  }));
  return {
    controllerClass: flags.get('--controller-class') ?? 'k8s.io/ingress-nginx',
    ingressClass: flags.get('--ingress-class') ?? 'nginx',
    takesClassless: flags.get('--watch-ingress-without-class') === 'true',
    publishService: (flags.get('--publish-service') ?? '')
      .replace('$(POD_NAMESPACE)', pod.metadata.namespace),
  };
}

/** Returns whether a controller with these options serves the Ingress. */
export function serves(
  options: ControllerOptions,
  classes: Lister<IngressClass>,
  { metadata, spec: { ingressClassName } }: Ingress,
): boolean {
  if (ingressClassName !== undefined) {
    const found = classes.get(ingressClassName);
    return found?.spec.controller === options.controllerClass;
  }
  const old = metadata.annotations?.[OLD_CLASS];
  return old === undefined
    ? options.takesClassless : old === options.ingressClass;
}

export function annotationOf(
  { metadata }: Ingress,
  name: typeof NGINX_ANNOTATIONS[number],
): string | undefined {
  return metadata.annotations?.[NGINX_PREFIX + name];
}

/** Compares objects by creation time, oldest first. Timestamps have a
 *  resolution of one second, so a stable sort keeps ties in the lister's
 *  order. */
export function byAge(a: ApiObject, b: ApiObject): number {
  const [mine, theirs] = [a, b].map((each) => each.metadata.creationTimestamp);
  return mine === theirs ? 0 : mine! < theirs! ? -1 : 1;
}

function containerOf({ spec }: v1.Pod): v1.Container | undefined {
  return spec.containers.find(({ image = '' }) => isIngressImage(image));
}
