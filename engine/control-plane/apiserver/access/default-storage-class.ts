// Creates the default StorageClass, `standard`. The `kind` tool installs this
// class when it creates a cluster. In this simulator, the API server waits for
// the first request that is about StorageClasses or writes a PVC. A cluster
// that never uses storage therefore sees no extra writes. The class is
// backdated to the cluster's creation time. Once deleted, it stays deleted
// until the API server restarts.

import type { Process } from '../../../kernel/process.ts';
import { namespaces, persistentvolumeclaims, storageclasses }
  from '../../../machinery/api/resource.ts';
import type { Peer } from '../../../machinery/contract/component.ts';
import type { ApiMessage } from '../../../machinery/contract/request.ts';
import { DEFAULT_CLASS, LOCAL_PATH }
  from '../../../machinery/volumes/claim-matching.ts';
import { ensure } from '../bootstrap.ts';
import type { Asker, Registry } from '../verbs/registry.ts';

const NAME = 'standard';
/** Verbs and HTTP methods that can create a PVC. Deletes are excluded because
 *  the namespace controller sends them even when a namespace has no PVCs. */
const MAKING = ['create', 'update', 'patch', 'POST', 'PUT', 'PATCH'];

/** API servers that have already created the StorageClass. */
const ready = new WeakSet<Registry>();

/** Creates the StorageClass before serving the first request that needs it.
 *  `asker` runs the request's access checks, if it has any. */
export function afterStandardClass(
  registry: Registry,
  message: ApiMessage,
  peer: Peer,
  asker: Process<Asker> | undefined,
): Process<Asker> | undefined {
  if (!isAboutStorage(message, peer) || ready.has(registry)) return asker;
  return withClass(registry, peer, asker);
}

/** Whether a request needs the default StorageClass. The watches that cluster
 *  components open at startup do not count, or the class would always be
 *  created. */
function isAboutStorage(message: ApiMessage, { name }: Peer): boolean {
  if ('api' in message) {
    const { resource, verb } = message.api;
    return resource === persistentvolumeclaims.resource
      ? MAKING.includes(verb)
      : resource === storageclasses.resource && name === 'kubectl';
  }
  const { method, path } = message.http;
  const { resource: claims } = persistentvolumeclaims;
  return path.includes(`/${storageclasses.resource}`)
    || (MAKING.includes(method) && path.includes(`/${claims}`));
}

function* withClass(
  registry: Registry,
  peer: Peer,
  asker: Process<Asker> | undefined,
): Process<Asker> {
  const sender = asker === undefined ? peer : yield* asker;
  const cluster = registry.reads.get(namespaces, 'default');
  yield* ensure(registry, storageclasses, {
    metadata: { name: NAME, annotations: { [DEFAULT_CLASS]: 'true' } },
    provisioner: LOCAL_PATH,
    reclaimPolicy: 'Delete',
    volumeBindingMode: 'WaitForFirstConsumer',
  }, cluster?.metadata.creationTimestamp);
  ready.add(registry);
  const { revision } = yield* registry.store.range('/registry/');
  yield* registry.caches.reached(revision);
  return sender;
}
