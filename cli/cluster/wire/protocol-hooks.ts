// Adds protobuf, OpenAPI and streaming to the server. Code that needs a library
// is loaded on first use, so that it does not slow down startup.

import type { IncomingMessage } from 'node:http';
import { parseUrl, requestInfo } from '../../../engine/entry/api-client.ts';
import type { ServerHooks } from '../server-hooks.ts';
import { emptyKindRoute } from './stub-resources.ts';
import { followLog } from './streams/log.ts';
import { proxyRoute } from './streams/proxy.ts';

const PROTOBUF = 'application/vnd.kubernetes.protobuf';
/** Matches an Accept header that allows JSON. */
const TAKES_JSON = /(^|,)\s*(application\/(json|\*)|\*\/\*)/;
/** Matches the paths of the OpenAPI documents. The index at /openapi/v3 is left
 *  to the simulated API server. */
const OPEN_API = /^\/openapi\/(v2$|v3\/apis?\/)/;

const protobuf = () => import('./protobuf/content-negotiation.ts');

export const decode: Required<ServerHooks>['decode'] = ({ headers }, bytes) => (
  headers['content-type']?.startsWith(PROTOBUF) === true
    ? protobuf().then(({ decodeBody }) => decodeBody(bytes)) : undefined);

/** Uses protobuf only if the client does not accept JSON, because JSON is
 *  cheaper to produce here. */
export const encoder: Required<ServerHooks>['encoder'] = (request) => {
  const { accept = '' } = request.headers;
  if (!accept.includes(PROTOBUF) || TAKES_JSON.test(accept)) return undefined;
  return protobuf().then(({ encoderFor }) =>
    encoderFor(accept, requestInfo('GET', urlOf(request))));
};

export const route: Required<ServerHooks>['route'] = (request) => {
  const proxy = proxyRoute(request);
  if (proxy !== undefined || request.method !== 'GET') return proxy;
  const url = urlOf(request);
  if (OPEN_API.test(url.path)) {
    return async (response, sender) => {
      const { answerOpenApi } = await import('./openapi/route.ts');
      await answerOpenApi(url.path, response, sender);
    };
  }
  const about = requestInfo('GET', url);
  if (about === undefined) return undefined;
  const isFollowed = about.resource === 'pods' && about.subresource === 'log'
    && /^(true|1)$/i.test(url.query.get('follow')?.[0] ?? '');
  return isFollowed
    ? (response, sender) => followLog(about, url, response, sender)
    : emptyKindRoute(about, url.path);
};

export const upgrade: Required<ServerHooks>['upgrade'] = async (...given) => {
  const { serveStreams } = await import('./streams/upgrade.ts');
  await serveStreams(...given);
};

function urlOf({ url = '' }: IncomingMessage): ReturnType<typeof parseUrl> {
  return parseUrl(url);
}
