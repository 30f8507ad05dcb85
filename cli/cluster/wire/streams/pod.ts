// Requests to the subresources of one Pod.

import type { ApiRequest, Millis } from '../../../../engine/entry/client.ts';
import { MASTERS } from '../../access/secrets.ts';
import type { Sender } from '../../access/sender.ts';

/** Identity with which the server goes on once a client's roles have let it in.
 *  So attach needs no right to exec, and a stream outlasts its token. */
export const SERVER = { user: 'system:apiserver', groups: [MASTERS] };

/** Sends a body to a subresource. Rejects with the engine's refusal, of which
 *  `responseTo` makes an answer. `timeoutMs` counts in the cluster's time. */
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

/** Gives the sentence of a refusal. */
export function messageOf(error: unknown): string {
  return String((error as { readonly message?: unknown }).message);
}
