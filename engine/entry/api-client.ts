// The entry point for running a component against an external API server. It
// exports a standalone realm (the runtime that a component runs in), the
// request types, and the equivalents of upstream's client libraries.

export { fieldsOf, textOf } from '../cluster/untrusted.ts';
export { patchTypeOf } from '../control-plane/apiserver/doors/media.ts';
export {
  parseUrl, requestInfo,
} from '../control-plane/apiserver/doors/request-info.ts';
export { boundsOf }
  from '../control-plane/controller-manager/deployment/sets.ts';
export {
  taintingRate, zoneKeyOf, zoneStateOf,
} from '../control-plane/controller-manager/node/zones.ts';
export type {
  ZoneCount, ZoneKey,
} from '../control-plane/controller-manager/node/zones.ts';
export type { Outcome } from '../kernel/host-call.ts';
export { localRealm } from '../kernel/local-realm.ts';
export type {
  Boot, CallEffect, Input, KernelRefusal, SendEffect, TimerEffect,
} from '../kernel/protocol.ts';
export { createRandom } from '../kernel/random.ts';
export { Realm } from '../kernel/realm.ts';
export { MICROS_PER_MS } from '../kernel/time.ts';
export type { Micros, Millis } from '../kernel/time.ts';
export type { Lease } from '../machinery/api/coordinationv1.ts';
export { humanDuration } from '../machinery/api/duration.ts';
export { forbidden } from '../machinery/api/errors.ts';
export type { Status } from '../machinery/api/meta.ts';
export { dnsLabel, qualifiedName } from '../machinery/api/names.ts';
export { groupResource } from '../machinery/api/resource.ts';
export { toleratedSeconds } from '../machinery/api/tolerations.ts';
export { Backoff } from '../machinery/base/backoff.ts';
export type { ComponentContext, HttpRequest }
  from '../machinery/contract/component.ts';
export { createContext } from '../machinery/context/context.ts';
export { LeaderElector } from '../machinery/leader-election/leader-election.ts';
export { apiErrors } from '../machinery/client/realm-errors.ts';
export type {
  ApiRequest, PatchType, RequestOptions, Verb,
} from '../machinery/contract/request.ts';
export { TokenBucket } from '../machinery/base/token-bucket.ts';
