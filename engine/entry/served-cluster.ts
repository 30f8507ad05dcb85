// The entry point for serving a simulated cluster to real clients. The caller
// supplies the token signer and the etcd. Supplying etcd lets the caller
// observe every committed write.

import { defaultDependencies } from '../assembly/full-cluster.ts';
import { buildCluster } from '../cluster/create-cluster.ts';
import { lazyComponentsOf } from '../cluster/lazy-component-list.ts';
import type { Cluster, ClusterOptions } from '../cluster/options.ts';
import { CONTROLLER_MANAGER, controlPlaneParts } from '../cluster/slots.ts';
import type { ClusterDependencies } from '../cluster/slots.ts';
import { managerWithUnownedNote }
  from '../control-plane/apiserver/managed-fields/unowned-last-applied.ts';
import type { TokenSigner } from '../control-plane/apiserver/verbs/registry.ts';
import type { EtcdContext } from '../control-plane/etcd/index.ts';
import { VERBS } from '../kubectl/verbs/index.ts';
import type { EntryBody } from '../machinery/contract/journal.ts';
import type { Commands } from '../world/programs/program.ts';

export { weigh } from '../control-plane/apiserver/verbs/size.ts';
export { createEtcd, createStore } from '../control-plane/etcd/index.ts';
export type {
  Change, EtcdContext, KeyValue, MvccStore, Revision,
} from '../control-plane/etcd/index.ts';
export type { Kernel } from '../kernel/kernel.ts';
export { deepFreeze } from '../kernel/freeze.ts';
export type { HttpResponse } from '../machinery/contract/component.ts';
export type { ApiMessage, Credentials } from '../machinery/contract/request.ts';
export type { TokenSigner };

export interface Host {
  readonly signer: TokenSigner;
  readonly etcd: (ctx: EtcdContext) => void;
  /** The commands that containers can run. Defaults to BusyBox's. */
  readonly commands?: Commands;
  /** Called with every entry in the simulation's event log, including the
   *  entries written during boot. */
  readonly heard: (actor: string, entry: EntryBody) => void;
}

/** Boots a cluster like `createCluster`. In `options.slots`, which replaces
 *  built-in components, the key 'kube-controller-manager' stands for all of
 *  that manager's controllers. */
export function createServedCluster(
  options: ClusterOptions,
  host: Host,
): Cluster {
  const dependencies = {
    ...defaultDependencies(() => VERBS),
    fieldManager: managerWithUnownedNote,
    ...host,
  };
  const { [CONTROLLER_MANAGER]: fill, ...others } = options.slots ?? {};
  const controllers = fill === undefined ? []
    : controllersOf(options, dependencies).map((name) => [name, fill] as const);
  const slots = { ...Object.fromEntries(controllers), ...others };
  return buildCluster({ ...options, slots }, dependencies);
}

function controllersOf(
  options: ClusterOptions,
  dependencies: ClusterDependencies,
): readonly string[] {
  const parts = controlPlaneParts(options, dependencies);
  return [...parts, ...lazyComponentsOf(options)]
    .filter(({ group }) => group === CONTROLLER_MANAGER)
    .map(({ name }) => name);
}
