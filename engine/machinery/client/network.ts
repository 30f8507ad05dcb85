// The network as a component sees it, over its realm.
// Upstream: net/http and gRPC in every component.

import type { Realm } from '../../kernel/realm.ts';
import type { Address, Message, Network } from '../contract/component.ts';
import { REQUEST_TIMEOUT_MS } from '../base/timeouts.ts';

export interface SendingNetwork extends Network {
  /** Sends what wants no reply, and may be lost. */
  send(address: Address, message: Message): void;
}

export function createNetwork(realm: Realm): SendingNetwork {
  return {
    send: (address, message) => realm.send(address, message),
    listen: (address, serve) => realm.listen(address, serve),
    call: (address, request, options) => realm.call(
      address, request, options?.timeoutMs ?? REQUEST_TIMEOUT_MS,
    ),
    open: (address, request, options) => realm.open(address, request, {
      ...options, timeoutMs: options.timeoutMs ?? REQUEST_TIMEOUT_MS,
    }),
  };
}
