// Joins protobuf, OpenAPI and streams to the server. What needs a library is
// loaded by the first request for it, and so does not delay the server's start.

import type { IncomingMessage } from 'node:http';
import { parseUrl, requestInfo } from '../../../engine/entry/client.ts';
import type { Plugs } from '../plugs.ts';
import { emptyKindRoute } from './empty-kinds.ts';
import { followLog } from './streams/log.ts';
import { proxyRoute } from './streams/proxy.ts';

const PROTOBUF = 'application/vnd.kubernetes.protobuf';
/** Media ranges that JSON satisfies. */
const TAKES_JSON = /(^|,)\s*(application\/(json|\*)|\*\/\*)/;
/** Paths of OpenAPI's documents. The engine lists them at /openapi/v3. */
const OPEN_API = /^\/openapi\/(v2$|v3\/apis?\/)/;

const protobuf = () => import('./protobuf/media.ts');

export const decode: Required<Plugs>['decode'] = ({ headers }, bytes) => (
  headers['content-type']?.startsWith(PROTOBUF) === true
    ? protobuf().then(({ decodeBody }) => decodeBody(bytes)) : undefined);

/** Clients that take JSON get it, whatever they prefer: it is at hand. */
export const encoder: Required<Plugs>['encoder'] = (request) => {
  const { accept = '' } = request.headers;
  if (!accept.includes(PROTOBUF) || TAKES_JSON.test(accept)) return undefined;
  return protobuf().then(({ encoderFor }) =>
    encoderFor(accept, requestInfo('GET', urlOf(request))));
};

export const route: Required<Plugs>['route'] = (request) => {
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

export const upgrade: Required<Plugs>['upgrade'] = async (...given) => {
  const { serveStreams } = await import('./streams/upgrade.ts');
  await serveStreams(...given);
};

function urlOf({ url = '' }: IncomingMessage): ReturnType<typeof parseUrl> {
  return parseUrl(url);
}
