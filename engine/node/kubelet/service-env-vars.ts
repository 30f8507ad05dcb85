// Builds the environment variables, such as WEB_SERVICE_HOST, that describe the
// Services that exist when a container starts.
// Upstream: pkg/kubelet/envvars, and getServiceEnvVarMap of kubelet_pods.go.
// The variables match upstream's. Unlike upstream, the kubelet does not watch
// Services until it gets its first Pod. This saves a watch on empty nodes.

import type { Process } from '../../kernel/process.ts';
import { isApiError } from '../../machinery/api/errors.ts';
import { keyOf } from '../../machinery/api/key.ts';
import { services } from '../../machinery/api/resource.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import type { ComponentContext } from '../../machinery/contract/component.ts';
import type { Informer } from '../../machinery/cache/informer.ts';
import { MissingObject } from './object-cache.ts';

type Variables = Record<string, string>;

/** Every container gets the variables for this Service, whichever namespace its
 *  Pod is in. */
const API_SERVICE = 'default/kubernetes';
const WITH_ADDRESS = { fieldSelector: 'spec.clusterIP!=None' };

export class ServiceVariables {
  readonly #ctx: ComponentContext;
  #informer: Informer<v1.Service> | undefined;

  constructor(ctx: ComponentContext) {
    this.#ctx = ctx;
  }

  /** Starts watching Services. The informer has no event handlers, so Service
   *  changes do not wake the kubelet. */
  follow(): Informer<v1.Service> {
    return this.#informer ??= this.#ctx.informer(services, WITH_ADDRESS);
  }

  /** Returns the Pod's Service variables. Throws MissingObject if the Services
   *  cannot be listed yet. */
  *of(pod: v1.Pod): Process<Variables> {
    const informer = this.follow();
    // Static Pods have to start without an API server.
    const all = informer.hasSynced || isStatic(pod)
      ? informer.list() : yield* this.#ask();
    const variables: Variables = {};
    for (const service of toldTo(pod, all)) addVariables(variables, service);
    return variables;
  }

  /** Lists Services from the API server directly, because the informer may be
   *  waiting to retry its own list call. */
  *#ask(): Process<readonly v1.Service[]> {
    try {
      return (yield* this.#ctx.client.services.list(WITH_ADDRESS)).items;
    } catch (error) {
      if (!isApiError(error)) throw error;
      // A kubelet attached to a real cluster may lack permission to list
      // Services.
      if (error.reason === 'Forbidden') return [];
      throw new MissingObject('services have not yet been read at least once, '
        + 'cannot construct envvars');
    }
  }
}

function isStatic({ metadata }: v1.Pod): boolean {
  return metadata.annotations?.['kubernetes.io/config.source'] === 'file';
}

/** Selects the Services for which a Pod gets variables. A Service named
 *  `kubernetes` in the Pod's namespace overrides default/kubernetes. */
function toldTo(
  { metadata: { namespace }, spec }: v1.Pod,
  all: readonly v1.Service[],
): Iterable<v1.Service> {
  const byName = new Map<string, v1.Service>();
  for (const service of all) {
    const { metadata: { name, namespace: its }, spec: { clusterIP } } = service;
    const isLinked = its === namespace && spec.enableServiceLinks !== false;
    const isApi = keyOf(service) === API_SERVICE && !byName.has(name);
    if (clusterIP && (isLinked || isApi)) byName.set(name, service);
  }
  return byName.values();
}

function addVariables(into: Variables, { metadata, spec }: v1.Service): void {
  const { clusterIP = '', ports = [] } = spec;
  const prefix = variableName(metadata.name);
  into[`${prefix}_SERVICE_HOST`] = clusterIP;
  for (const [place, { name, port, protocol = 'TCP' }] of ports.entries()) {
    const scheme = protocol.toLowerCase();
    const url = `${scheme}://${clusterIP}:${port}`;
    if (place === 0) {
      into[`${prefix}_SERVICE_PORT`] = String(port);
      into[`${prefix}_PORT`] = url;
    }
    if (name) into[`${prefix}_SERVICE_PORT_${variableName(name)}`] = `${port}`;
    // These four variables per port are compatible with Docker links.
    const link = `${prefix}_PORT_${port}_${protocol}`;
    into[link] = url;
    into[`${link}_PROTO`] = scheme;
    into[`${link}_PORT`] = String(port);
    into[`${link}_ADDR`] = clusterIP;
  }
}

function variableName(name: string): string {
  return name.replaceAll('-', '_').toUpperCase();
}
