// The etcd client for an API server that is one of several replicas. Each
// replica allocates cluster IPs and node ports from its own cache, so this
// client prevents two Services from getting the same one.
// Upstream: IPAddress objects and the key ranges/servicenodeports. In this
// simulator, a single etcd key (the fence) guards both IPs and ports. If a
// replica picks a value that another replica has just allocated, the request is
// rejected. Upstream picks another value instead.

import type { Process } from '../../../kernel/process.ts';
import type { Random } from '../../../kernel/random.ts';
import type { Millis } from '../../../kernel/time.ts';
import { services } from '../../../machinery/api/resource.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import type { Clock } from '../../../machinery/contract/component.ts';
import type { Caches } from '../cache/caches.ts';
import { service } from '../kinds/service.ts';
import { deadlineExceeded, invalid } from '../refusals.ts';
import { OF_READS, PatientStore } from '../store/patient-store.ts';
import type {
  Compare, Op, Origin, Storage, TxnResult,
} from '../store/storage.ts';
import { invalidValue } from '../validation/cause.ts';
import type { Cause } from '../validation/cause.ts';

const FENCE = '/registry/ranges/services';
/** The longest random delay after the first conflict with another writer. It
 *  doubles on each retry, up to RETRY_MAX_MS. */
const RETRY_MS: Millis = 20;
const RETRY_MAX_MS: Millis = 2_000;

export class FencedStore extends PatientStore {
  readonly #caches: Caches;
  readonly #clock: Clock;
  readonly #random: Random;

  constructor(store: Storage, clock: Clock, caches: Caches, random: Random) {
    super(store, clock, OF_READS);
    this.#caches = caches;
    this.#clock = clock;
    this.#random = random;
  }

  override txn(
    compares: readonly Compare[],
    then: readonly Op[],
    otherwise: readonly Op[],
    origin?: Origin,
  ): Process<TxnResult> {
    const [op] = then;
    if (origin?.resource !== 'services' || op?.op !== 'put') {
      return super.txn(compares, then, otherwise, origin);
    }
    return this.#behindFence(op.value as v1.Service, (fence) => super.txn(
      [...compares, fence], then, [...otherwise, { op: 'range', key: FENCE }],
      origin,
    ));
  }

  /** Writes a Service without racing other API servers. First updates the fence
   *  (an etcd key that all replicas share), then checks the Services stored up
   *  to that point for clashes. The write succeeds only if the fence has not
   *  changed since. Of two concurrent writers, one is therefore certain to see
   *  the other's Service. */
  *#behindFence(
    wanted: v1.Service,
    write: (fence: Compare) => Process<TxnResult>,
  ): Process<TxnResult> {
    for (let most = RETRY_MS; ; most = Math.min(2 * most, RETRY_MAX_MS)) {
      const { revision } = yield* this.txn(
        [], [{ op: 'put', key: FENCE, value: 0 }], []);
      if (!(yield* this.#caches.reached(revision))) throw deadlineExceeded();
      this.#refuseTaken(wanted);
      const result = yield* write(
        { key: FENCE, target: 'modRevision', is: '=', value: revision });
      const last = result.results.at(-1);
      if (last?.op !== 'range' || last.found[0]?.modRevision === revision) {
        return result;
      }
      yield* this.#clock.sleep(this.#random.next() * most);
    }
  }

  #refuseTaken({ metadata: { name, namespace }, spec }: v1.Service): void {
    const all = this.#caches.of(service).objects.list() as v1.Service[];
    const causes = all.flatMap(({ metadata: other, spec: theirs }) =>
      (other.name === name && other.namespace === namespace
        ? [] : clashes(spec, theirs)));
    if (causes.length > 0) throw invalid(services, name, causes);
  }
}

function clashes(own: v1.ServiceSpec, other: v1.ServiceSpec): Cause[] {
  const { clusterIP, clusterIPs, ports = [], healthCheckNodePort } = own;
  if (clusterIP && clusterIP !== 'None' && clusterIP === other.clusterIP) {
    return [invalidValue('spec.clusterIPs', clusterIPs, 'failed to allocate '
      + `IP ${clusterIP}: provided IP is already allocated`)];
  }
  const taken = [
    other.healthCheckNodePort, ...(other.ports ?? []).map((it) => it.nodePort),
  ];
  const clash = (field: string, port: number | undefined): Cause[] =>
    (port && taken.includes(port)
      ? [invalidValue(field, port, 'provided port is already allocated')] : []);
  return [
    ...ports.flatMap(({ nodePort }, index) =>
      clash(`spec.ports[${index}].nodePort`, nodePort)),
    ...clash('spec.healthCheckNodePort', healthCheckNodePort),
  ];
}
