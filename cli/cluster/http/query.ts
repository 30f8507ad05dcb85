// Changes a request's query where the engine cannot know what a client means.

import type { IncomingMessage } from 'node:http';
import type { ApiRequest } from '../../../engine/entry/client.ts';

const MANAGER_LENGTH_MAX = 128;

/** Names the field manager of a write that names none, by the first word of its
 *  User-Agent. Upstream: managerOrUserAgent of endpoints/handlers/create.go. */
export function withManager(
  { url = '', method, headers }: IncomingMessage,
  about: ApiRequest | undefined,
): string {
  // Server-side apply has to name its manager itself.
  const isApply = headers['content-type']?.includes('apply-patch') === true;
  if (about === undefined || method === 'DELETE' || isApply) return url;
  if (about.options?.fieldManager !== undefined) return url;
  const [agent = ''] = (headers['user-agent'] ?? '').split('/');
  const name = agent.replace(/[^ -~]/g, '').slice(0, MANAGER_LENGTH_MAX);
  return `${url}${url.includes('?') ? '&' : '?'}fieldManager=${
    encodeURIComponent(name || 'unknown')}`;
}

/** Longest watch, in the cluster's time: the kernel's times are safe integers
 *  of microseconds. */
const SECONDS_MAX = 1_000_000_000;

/** Makes a watch's timeoutSeconds last as long as its client expects, although
 *  the cluster's seconds are shorter. */
export function withRealTimeout(path: string, speed: number): string {
  return path.replace(/(?<=[?&]timeoutSeconds=)[^&]+/, (text) => {
    const seconds = Math.ceil(Number(text) * speed);
    return seconds > 0 ? String(Math.min(seconds, SECONDS_MAX)) : text;
  });
}
