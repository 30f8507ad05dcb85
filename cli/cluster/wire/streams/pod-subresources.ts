// Sends requests to the exec, log and portforward subresources of one Pod.

import type { ApiRequest, Millis }
  from '../../../../engine/entry/api-client.ts';
import { MASTERS } from '../../access/secrets.ts';
import type { Sender } from '../../access/authenticated-client.ts';

/** The identity that the server uses after it has authorized the client. As a
 *  result, attaching needs no exec permission, and a stream stays open after
 *  the client's token expires. */
export const SERVER = { user: 'system:apiserver', groups: [MASTERS] };

/** Sends a body to a Pod subresource. Rejects with the engine's error, which
 *  `responseTo` can turn into a response. `timeoutMs` is in simulated time. */
export type AskPod = <T>(
  subresource: 'exec' | 'log' | 'portforward',
  body: object,
  timeoutMs?: Millis,
) => Promise<T>;

export function podAsker(
  sender: Sender,
  { namespace = '', name = '' }: Pick<ApiRequest, 'namespace' | 'name'>,
): AskPod {
  return async <T>(...[subresource, body, timeoutMs]: Parameters<AskPod>) => {
    const verb = subresource === 'log' ? 'get' : 'create';
    const outcome = await sender.call({
      verb, group: '', version: 'v1', resource: 'pods', namespace, name,
      subresource, body,
    }, timeoutMs);
    if (!outcome.ok) throw outcome.error;
    return outcome.value as T;
  };
}

/** Returns an error's message. */
export function messageOf(error: unknown): string {
  return String((error as { readonly message?: unknown }).message);
}
