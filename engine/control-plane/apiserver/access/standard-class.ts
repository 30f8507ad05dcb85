// Makes the StorageClass that claims get if they name none. kind installs it
// when it makes a cluster; here the server makes it when somebody first asks
// about classes or writes a claim, so that a cluster where nobody does has not
// one write more. It counts as old as the cluster. Who deletes it is rid of it
// until the server starts again.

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
/** Requests by which a claim can come into being. A namespace's controller also
 *  deletes all claims of one that has none. */
const MAKING = ['create', 'update', 'patch', 'POST', 'PUT', 'PATCH'];

/** API servers that have made the class. */
const ready = new WeakSet<Registry>();

/** Makes the class before the request is served, if the request is the first
 *  that needs it. `asker` is what lets its sender in, if anything has to. */
export function afterStandardClass(
  registry: Registry,
  message: ApiMessage,
  peer: Peer,
  asker: Process<Asker> | undefined,
): Process<Asker> | undefined {
  if (!isAboutStorage(message, peer) || ready.has(registry)) return asker;
  return withClass(registry, peer, asker);
}

/** Components watch classes from the start, and need none for that. */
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
