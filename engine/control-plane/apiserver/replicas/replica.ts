// The extra work that an API server does as one of several replicas in a highly
// available control plane. This code is passed to the server as a plugin, so a
// single API server runs none of it.

import type { ServerContext } from '../../../machinery/contract/component.ts';
import { SAID }
  from '../../../machinery/contract/control-plane-replica-names.ts';
import type { Storage } from '../store/storage.ts';
import type { Replica } from '../verbs/registry.ts';
import { FencedStore } from './service-allocation-fence.ts';
import { announceForever, withdraw } from './endpoint-reconciler.ts';
import { StoreHealth } from './etcd-health.ts';

/** Creates the high-availability plugin for one API server replica. `ip` is the
 *  address of the machine that the replica runs on. */
export function replicaOf(
  ctx: ServerContext & { readonly store: Storage },
  ip: string,
): Replica {
  const { store, clock, random } = ctx;
  let health: StoreHealth | undefined;
  return {
    ip,
    storeFor: (caches) =>
      new FencedStore(store, clock, caches, random.fork('fence')),
    begin(registry) {
      ctx.log(`${SAID.serves} ${ip}:6443`);
      health = new StoreHealth(store, clock, registry.caches);
      ctx.spawn('endpoints', () => announceForever(registry, ip));
      ctx.onStop(() => withdraw(registry, ip));
    },
    failureAt: (path) => health?.failureAt(path),
    admit: (request) => health?.admit(request),
  };
}
