// pods/proxy and services/proxy, which forward one request to a Pod through the
// API server, as used by `kubectl proxy` and `kubectl get --raw`.
// Upstream: ResourceLocation in pkg/registry/core/{pod,service}. Unlike
// upstream, the request reaches the Pod through port-forward, and links in the
// response are not rewritten.

import type { IncomingMessage } from 'node:http';
import type { HttpRequest } from '../../../../engine/entry/api-client.ts';
import type { EndpointSlice, List, v1 } from '../../../../engine/index.ts';
import type { Sender } from '../../access/authenticated-client.ts';
import { writeAnswer } from '../../http/write-response.ts';
import type { Route } from '../../server-hooks.ts';
import { Refusal } from '../../http-errors.ts';
import { messageOf, podAsker, SERVER } from './pod-subresources.ts';
import { Tunnel, writeDelivery } from './tunnel.ts';

const PROXY = new RegExp('^(/api/v1/namespaces/([\\w-]+)/(pods|services)/'
  + '(?:http:)?([\\w.-]+)(?::([\\w-]*))?/proxy)([/?].*)?$');
const HTTP_PORT = 80;

interface Target {
  readonly name: string;
  readonly port: number;
}

/** Gets an object with the server's identity. Rejects with the error Status. */
type Get = <T>(path: string) => Promise<T>;

export function proxyRoute(request: IncomingMessage): Route | undefined {
  const [, root, namespace = '', resource, name = '', port = '', rest = '']
    = PROXY.exec(request.url!) ?? [];
  if (root === undefined) return undefined;
  return async (response, sender) => {
    const method = request.resume().method!.replace('HEAD', 'GET');
    // Send the client's request to the simulated API server only to authorize
    // it. That server has no proxy subresource and checks RBAC first, so a 404
    // means that the request is allowed.
    const answer = await sender.http(
      { method: method as HttpRequest['method'], path: root });
    if (answer.code !== 404) return writeAnswer(response, answer);
    const server = sender.as(SERVER);
    const target = await (resource === 'pods' ? inPod : behindService)(
      getter(server), namespace, name, port);
    try {
      const tunnel = await Tunnel.open(
        podAsker(server, { namespace, name: target.name }));
      const path = rest.startsWith('/') ? rest : `/${rest}`;
      writeDelivery(response, await tunnel.send(target.port, { path }));
    } catch (error) {
      throw unavailable(`error trying to reach service: ${messageOf(error)}`);
    }
  };
}

function getter(sender: Sender): Get {
  return async <T>(path: string) => {
    const { code, body } = await sender.http({ method: 'GET', path });
    if (code !== 200) throw body;
    return body as T;
  };
}

async function inPod(
  get: Get,
  namespace: string,
  name: string,
  port: string,
): Promise<Target> {
  const { spec } = await get<v1.Pod>(
    `/api/v1/namespaces/${namespace}/pods/${name}`);
  const [first] = spec.containers.flatMap(({ ports = [] }) => ports);
  return { name, port: Number(port || (first?.containerPort ?? HTTP_PORT)) };
}

async function behindService(
  get: Get,
  namespace: string,
  name: string,
  port: string,
): Promise<Target> {
  const { spec } = await get<v1.Service>(
    `/api/v1/namespaces/${namespace}/services/${name}`);
  const portName = spec.ports?.find((each) => String(each.port) === port);
  const wanted = portName === undefined ? port : portName.name ?? '';
  const { items } = await get<List<EndpointSlice>>('/apis/discovery.k8s.io/v1/'
    + `namespaces/${namespace}/endpointslices?labelSelector=`
    + `kubernetes.io/service-name=${name}`);
  const targets = items.flatMap(({ ports, endpoints }) => {
    const found = ports?.find((each) => (each.name ?? '') === wanted)?.port;
    return (endpoints ?? []).flatMap(({ conditions, targetRef }) => (
      found && targetRef?.name && conditions?.ready !== false
        ? [{ name: targetRef.name, port: found }] : []));
  });
  const target = targets[Math.floor(Math.random() * targets.length)];
  if (target !== undefined) return target;
  throw unavailable('no endpoints available for service '
    + `"${name}${port && `:${port}`}"`);
}

function unavailable(message: string): Refusal {
  return new Refusal(503, 'ServiceUnavailable', message);
}
