// Keeps the endpoints of the `kubernetes` Service in sync with the live API
// servers. Each server renews its own etcd key, which has a 15 s TTL. It then
// publishes the addresses of all servers whose keys still exist.
// Upstream: pkg/controlplane/reconcilers/lease.go, with the same intervals.

import type { Process } from '../../../kernel/process.ts';
import type { Millis } from '../../../kernel/time.ts';
import type { ApiObject } from '../../../machinery/api/meta.ts';
import { endpoints, endpointslices } from '../../../machinery/api/resource.ts';
import type { Resource } from '../../../machinery/api/resource.ts';
import { behindOwnService } from '../bootstrap.ts';
import { prefixEnd } from '../store/storage.ts';
import type { Registry } from '../verbs/registry.ts';
import { change } from '../verbs/update.ts';

const PREFIX = '/registry/masterleases/';
const TTL_SECONDS = 15;
const PERIOD_MS: Millis = 10_000;
const RETRY_MS: Millis = 1_000;

export function* announceForever(registry: Registry, ip: string): Process {
  const { store, clock } = registry;
  for (;;) {
    try {
      const lease = yield* store.leaseGrant(TTL_SECONDS);
      const key = PREFIX + ip;
      yield* store.txn([], [{ op: 'put', key, value: ip, lease }], []);
      yield* reconcile(registry);
      yield* clock.sleep(PERIOD_MS, { idle: true });
    } catch {
      // Retry soon. Waiting a full period would let this server's key expire.
      yield* clock.sleep(RETRY_MS, { idle: true });
    }
  }
}

/** Removes a server that is shutting down from the `kubernetes` endpoints. */
export function* withdraw(registry: Registry, ip: string): Process {
  try {
    yield* registry.store.txn([], [{ op: 'delete', key: PREFIX + ip }], []);
    yield* reconcile(registry);
  } catch {
    // Safe to ignore: the key's TTL removes the server a little later.
  }
}

function* reconcile(registry: Registry): Process {
  const { found } = yield* registry.store.range(PREFIX, prefixEnd(PREFIX));
  if (found.length === 0) return;
  const behind = behindOwnService(found.map(({ value }) => value as string));
  yield* write(registry, endpoints, { subsets: behind.subsets });
  yield* write(registry, endpointslices, { endpoints: behind.endpoints });
}

function write(
  registry: Registry,
  resource: Resource,
  fields: object,
): Process<ApiObject> {
  return change(registry, {
    kind: registry.kinds.of(resource), user: registry.self, verb: 'update',
    subresource: undefined, namespace: 'default', name: 'kubernetes',
    options: {}, warn: undefined,
  }, (old) => ({ ...old, ...fields }));
}
