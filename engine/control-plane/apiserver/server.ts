// kube-apiserver: the front door of the cluster and its only way to the
// store. Upstream: cmd/kube-apiserver, pkg/controlplane, apiserver/pkg/server.
// Different: whoever asks is who the network says, only who wants to be taken
// for somebody else is asked for his rights, and requests wait for nothing but
// the store.

import type { Process } from '../../kernel/process.ts';
import type {
  HttpRequest, HttpResponse, Peer, ServerContext,
} from '../../machinery/contract/component.ts';
import { ApiError } from '../../machinery/api/errors.ts';
import { randomSuffix } from '../../machinery/api/names.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import { textOf } from '../../machinery/contract/flags.ts';
import type { ApiMessage, ApiRequest }
  from '../../machinery/contract/request.ts';
import { cachedReads } from './verbs/admission-reads.ts';
import { RandomSources } from './verbs/births.ts';
import { Bookmarks } from './cache/bookmarks.ts';
import { bootstrap } from './bootstrap.ts';
import { Caches } from './cache/caches.ts';
import { compactForever } from './cache/compaction.ts';
import { dispatch } from './doors/dispatch.ts';
import { EventLeases } from './store/event-leases.ts';
import type { Kinds } from './kinds/kinds.ts';
import { service } from './kinds/service.ts';
import { followForever, load } from './cache/loading.ts';
import type { FieldManager } from './managed-fields/field-manager.ts';
import { PatientStore } from './store/patient-store.ts';
import type { Asker, Further, Registry, Replica } from './verbs/registry.ts';
import { ServiceAddresses } from './services/service-addresses.ts';
import type { Revision, Storage } from './store/storage.ts';

export type ApiServerContext = ServerContext & {
  readonly store: Storage;
};

/** What answers HTTP. A guest: components bring their requests taken apart,
 *  and a cluster without a command line is spared its bytes. */
export type HttpDoor = (
  registry: Registry,
  request: HttpRequest,
  peer: Peer,
  /** Present where somebody has to be let in first. */
  asker?: Process<Asker>,
) => Process<HttpResponse>;

/** Requests that only a host may send: a scenario's fault, room in memory, and
 *  a stranger's request that it wants to follow from guard to guard. */
type FromOutside =
  | { readonly expireWatches: true }
  | { readonly forgetUpTo: Revision }
  | { readonly follow: HttpRequest };

export interface ApiServerParts {
  /** What it serves: `kindsWith` the further ones. */
  readonly kinds: Kinds;
  readonly further?: Further | undefined;
  readonly http?: HttpDoor | undefined;
  /** Without it nothing can be applied by the server. */
  readonly fieldManager?: FieldManager | undefined;
  /** Present if it is one of several servers. */
  readonly replica?: Replica;
}

/** Serves on the address that is its own name, once its caches are full. */
export function apiServer(
  ctx: ApiServerContext,
  { kinds, further, http, fieldManager, replica }: ApiServerParts,
): void {
  const { clock, random, network, store: storage, name, flags } = ctx;
  const caches = new Caches(clock, kinds.stored);
  const suffixes = random.fork('suffixes');
  const registry: Registry = {
    clock,
    random,
    births: new RandomSources(random.fork('births')),
    store: replica?.storeFor(caches) ?? new PatientStore(storage, clock),
    kinds,
    caches,
    leases: new EventLeases(storage, clock),
    reads: cachedReads(caches, kinds),
    suffix: () => randomSuffix(suffixes.next),
    addresses: new ServiceAddresses({
      addresses: textOf(flags, 'service-cluster-ip-range'),
      nodePorts: textOf(flags, 'service-node-port-range'),
      random: random.fork('addresses'),
      known: () => ({
        objects: caches.of(service).objects.list() as readonly v1.Service[],
        revision: caches.revision,
      }),
    }),
    bookmarks: new Bookmarks(),
    fieldManager,
    further,
    replica,
    network,
    self: name,
  };
  const { store, bookmarks } = registry;
  ctx.spawn('start', function* () {
    while (!(yield* loaded(registry))) yield* clock.sleep(1_000);
    ctx.spawn('follow', () => followForever(storage, store, caches, clock));
    if (further !== undefined) {
      ctx.spawn('definitions', () => further.serveDefinitions(registry));
    }
    ctx.spawn('compact', () => compactForever(store, caches, clock));
    ctx.spawn('bookmarks', () => bookmarks.forever(caches, clock));
    network.listen(name, (message, peer) =>
      serve(registry, message as ApiMessage | FromOutside, peer, http));
    yield* bootstrap(registry);
    replica?.begin(registry);
  });
}

function* loaded({ store, caches }: Registry): Process<boolean> {
  try {
    yield* load(store, caches);
    return true;
  } catch {
    return false;
  }
}

function serve(
  registry: Registry,
  message: ApiMessage | FromOutside,
  peer: Peer,
  http: HttpDoor | undefined,
): Process<unknown> {
  if (!('api' in message) && !('http' in message)) {
    return 'follow' in message ? follow(registry, message.follow, peer, http)
      : serveHost(registry, message, peer);
  }
  const asker = registry.further?.receive(registry, message, peer);
  if ('api' in message) {
    return asker === undefined ? dispatch(registry, message.api, peer)
      : dispatchFor(registry, message.api, asker);
  }
  const failure = registry.replica?.failureAt(message.http.path);
  if (failure !== undefined) return given(failure);
  if (http !== undefined) return http(registry, message.http, peer, asker);
  throw new ApiError('ServiceUnavailable', 'nobody answers HTTP here');
}

// eslint-disable-next-line require-yield
function* given(answer: HttpResponse): Process<HttpResponse> {
  return answer;
}

/** Checks who sends a request and what they may do, then serves it. */
function* dispatchFor(
  registry: Registry,
  request: ApiRequest,
  asker: Process<Asker>,
): Process<unknown> {
  return yield* dispatch(registry, request, yield* asker);
}

function follow(
  registry: Registry,
  request: HttpRequest,
  peer: Peer,
  http: HttpDoor | undefined,
): Process<unknown> {
  const { further } = registry;
  if (peer.name !== 'outside' || further === undefined || http === undefined) {
    throw new ApiError('ServiceUnavailable', 'nobody follows requests here');
  }
  return further.follow(registry, request, peer, (asker) =>
    http(registry, request, peer, asker));
}

function* serveHost(
  { store, caches }: Registry,
  message: FromOutside,
  peer: Peer,
): Process<object> {
  if (peer.name !== 'outside') return {};
  if ('forgetUpTo' in message) {
    caches.forgetUpTo(message.forgetUpTo);
    yield* store.compact(message.forgetUpTo);
  } else {
    // Loading anew leaves no past to watch from, as a restart does.
    yield* load(store, caches);
  }
  return {};
}
