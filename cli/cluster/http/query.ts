// Adjusts a request's query parameters before it is passed to the engine.

import type { IncomingMessage } from 'node:http';
import type { ApiRequest } from '../../../engine/entry/api-client.ts';

const MANAGER_LENGTH_MAX = 128;

/** Adds a default fieldManager to the URL of a write that has none. The default
 *  is the User-Agent up to its first slash. Upstream: managerOrUserAgent in
 *  endpoints/handlers/create.go. */
export function withManager(
  { url = '', method, headers }: IncomingMessage,
  about: ApiRequest | undefined,
): string {
  // Server-side apply requires an explicit field manager.
  const isApply = headers['content-type']?.includes('apply-patch') === true;
  if (about === undefined || method === 'DELETE' || isApply) return url;
  if (about.options?.fieldManager !== undefined) return url;
  const [agent = ''] = (headers['user-agent'] ?? '').split('/');
  const name = agent.replace(/[^ -~]/g, '').slice(0, MANAGER_LENGTH_MAX);
  return `${url}${url.includes('?') ? '&' : '?'}fieldManager=${
    encodeURIComponent(name || 'unknown')}`;
}

/** The longest watch timeout, in simulated seconds. Converted to microseconds,
 *  it is still a safe integer. */
const SECONDS_MAX = 1_000_000_000;

/** Scales a watch's timeoutSeconds by the cluster's speed, so that the watch
 *  lasts as long in real time as the client expects. */
export function withRealTimeout(path: string, speed: number): string {
  return path.replace(/(?<=[?&]timeoutSeconds=)[^&]+/, (text) => {
    const seconds = Math.ceil(Number(text) * speed);
    return seconds > 0 ? String(Math.min(seconds, SECONDS_MAX)) : text;
  });
}
