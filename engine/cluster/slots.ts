// The slots of a cluster: every place that another implementation may take,
// and what stands there if nobody says otherwise. With contexts.ts, the only
// place that knows all components.

import { builtInNames } from '../addons/dns/built-in.ts';
import { apiServer, kindsWith, podOfManifest }
  from '../control-plane/apiserver/index.ts';
import type {
  ApiServerContext, FieldManager, Further, HttpDoor,
} from '../control-plane/apiserver/index.ts';
import { controllers } from '../control-plane/controller-manager/index.ts';
import { etcd } from '../control-plane/etcd/index.ts';
import { kubeScheduler } from '../control-plane/scheduler/index.ts';
import { containerRuntime } from '../node/container-runtime/index.ts';
import { kubelet } from '../node/kubelet/index.ts';
import type { KubeletContext, ReadManifest }
  from '../node/kubelet/index.ts';
import { programs } from '../world/programs/index.ts';
import type { Commands, ShimContext } from '../world/programs/index.ts';
import { registry } from '../world/registry/index.ts';
import { traffic } from '../world/traffic/index.ts';
import type { TrafficContext } from '../world/traffic/index.ts';
import type { ApiObject } from '../machinery/api/meta.ts';
import type { Resource } from '../machinery/api/resource.ts';
import type { Component, ComponentName }
  from '../machinery/contract/component.ts';
import type { EntryBody } from '../machinery/contract/journal.ts';
import { ROUTE } from '../machinery/packets/addresses.ts';
import type { Cloud } from './cloud.ts';
import type { ControlPlane } from './ha/control-plane.ts';
import { etcdWithOwnStore, STORE_SLOT } from './store-slot.ts';
import type { ReadHttp } from './untrusted.ts';

/** A component as slots hold it: it takes the context of its own slot. */
export type AnyComponent = (ctx: never) => void;

export interface Part {
  /** Actor, identity, lane. */
  readonly name: ComponentName;
  readonly slot: string;
  readonly machine: string;
  /** What `kube-controller-manager` and a node's name stand for. */
  readonly group?: string;
  readonly component: AnyComponent | undefined;
  /** Capability -> address. */
  readonly wiring: Readonly<Record<string, string>>;
  readonly listens?: readonly string[];
  readonly hasDisk?: boolean;
  /** Whether it looks at files, which live in memory. */
  readonly hasFiles?: boolean;
  readonly mayRecord?: boolean;
  /** True if it may ask the cluster's front for a way in. */
  readonly hasFront?: boolean;
  /** True if a learner's component may listen at its name here, because whoever
   *  calls it checks what it answers. */
  readonly isChecked?: boolean;
  /** True for a replica that works only while it leads. */
  readonly isElected?: boolean;
  /** Controller manager in whose process it runs, where there are several. */
  readonly within?: ComponentName;
  /** True if `component` carries the warm boot for a handed-in one, and then
   *  runs beside it and vouches for what it says: see twin.ts. */
  readonly hasTwin?: boolean;
}

/** Component that starts with the first object that it looks after. */
export interface LatePart {
  /** Name, without the node's if it runs on nodes. */
  readonly name: ComponentName;
  readonly component: AnyComponent;
  /** Place where it runs: every node, or that of each Pod which it is for; by
   *  default the control plane. */
  readonly on?: 'every node' | 'its node';
  /** Gives the wires of one on a node, beside that to the API server. */
  readonly wiring?: (node: string) => Part['wiring'];
  /** Kind of these objects, as the journal names it. */
  readonly resource: string;
  /** Tells whether an object is one of these; absent if all of the kind are. */
  readonly isFor?: (object: ApiObject) => boolean;
  /** Flag that has to be true for it to start at all. */
  readonly flag?: string;
  readonly group?: string;
  readonly isChecked?: true;
}

/** What a cluster can do without: whoever makes it brings them along. */
export interface Guests {
  /** Stands in etcd's slot, with all rights of the engine's own. */
  readonly etcd?: AnyComponent;
  /** Hears each entry of the journal, whether that keeps it or not. */
  readonly heard?: (actor: string, entry: EntryBody) => void;
  /** Answers what nodes and Pods use. */
  readonly metricsServer?: AnyComponent;
  /** The command line. */
  readonly kubectl?: AnyComponent;
  /** What the API server answers HTTP with. */
  readonly http?: HttpDoor;
  readonly readHttp?: ReadHttp;
  /** What the API server serves besides. */
  readonly further?: Further;
  /** Who looks after that, by name. */
  readonly controllers?: (
    served: readonly Resource[],
  ) => Readonly<Record<string, Component>>;
  /** Components that start once there is something to do for them. */
  readonly late?: readonly LatePart[];
  /** Manifests of the addons that a host may ask for, by name. */
  readonly addons?: Readonly<Record<string, string>>;
  /** One that knows volumes, too. */
  readonly scheduler?: Component;
  /** What the API server applies configurations with. */
  readonly fieldManager?: FieldManager;
  /** What images hold beside services. */
  readonly commands?: Commands;
  /** Reads YAML, for manifests on a machine's disk; else they are JSON. */
  readonly readManifest?: ReadManifest;
  /** Parts of the world in a cluster whose names are answered by Pods. */
  readonly dns?: readonly Part[];
  /** Spreads the control plane over several machines. */
  readonly ControlPlane?: typeof ControlPlane;
  /** Rents the machines from a provider. */
  readonly Cloud?: typeof Cloud;
}

export const MASTER = 'control-plane';
const API = { api: 'kube-apiserver' };

export const CONTROLLER_MANAGER = 'kube-controller-manager';
export const CLOUD_MANAGER = 'cloud-controller-manager';

// #region who-gets-what
// #region control-plane
/** Only the API server is wired to the store. Everyone else gets a client,
 *  which is a wire to the API server and nothing more. */
export function controlPlaneParts(guests: Guests): Part[] {
  const kinds = kindsWith(guests.further?.kinds);
  const served = kinds.stored.map(({ resource }) => resource);
  const store = guests.etcd ?? etcd;
  const server = (ctx: ApiServerContext): void =>
    apiServer(ctx, { ...guests, kinds });
  return [
    part('etcd', MASTER, store, {}, { hasDisk: true, mayRecord: true }),
    part('kube-apiserver', MASTER, server, { store: 'etcd' }),
    part('kube-scheduler', MASTER, guests.scheduler ?? kubeScheduler, API),
    ...Object.entries({
      ...controllers(served), ...guests.controllers?.(served),
    }).map(([name, component]) => ({
      ...part(name, MASTER, component, API), group: CONTROLLER_MANAGER,
    })),
    ...(guests.metricsServer === undefined ? []
      : [part('metrics-server', MASTER, guests.metricsServer, API)]),
  ];
}
// #endregion control-plane

/** A machine: its kubelet reaches the API server and its own runtime. */
export function nodeParts(
  node: string,
  { commands, readManifest, dns }: Guests,
): Part[] {
  const read: ReadManifest = (text) =>
    (readManifest?.(text) ?? [JSON.parse(text)]).map(podOfManifest);
  const agent = (ctx: KubeletContext): void =>
    kubelet(ctx, { readManifest: read });
  const machine = (ctx: ShimContext): void =>
    programs({ ...ctx, hasDnsPods: dns !== undefined }, commands);
  const runtime = `container-runtime/${node}`;
  const shim = `shim/${node}`;
  return [
    part(shim, node, machine, {}, {
      hasDisk: true, hasFiles: true, mayRecord: true,
      listens: [shim, `netfilter/${node}`, `firewall/${node}`, ROUTE],
    }),
    part(runtime, node, containerRuntime, { registry: 'registry', shim }, {
      hasDisk: true,
    }),
    part(`kubelet/${node}`, node, agent, {
      ...API, cri: runtime, pods: shim,
    }, {
      hasDisk: true, mayRecord: true,
    }),
  ];
}
// #endregion who-gets-what

/** What lies outside Kubernetes. */
export function worldParts({ kubectl, dns = [] }: Guests): Part[] {
  const users = (ctx: TrafficContext): void => traffic(ctx, builtInNames);
  return [
    part('registry', 'internet', registry, {}),
    part('kubectl', 'outside', kubectl, API, {
      hasFiles: true, hasFront: true,
    }),
    part('traffic', 'outside', users, API, {
      mayRecord: true, hasFront: true,
    }),
    ...dns,
  ];
}

/** `node` counts only for a part that runs on nodes. */
export function latePart(late: LatePart, node = 'NODE'): Part {
  const { name, component, group, on, wiring, isChecked } = late;
  if (on !== undefined) {
    return part(`${name}/${node}`, node, component, {
      ...API, ...wiring?.(node),
    }, isChecked && { isChecked });
  }
  return {
    ...part(name, MASTER, component, API),
    ...(group !== undefined && { group }),
  };
}

/** Makes of etcd's part the one that stands in the slot etcd/store. */
export function withStoreSlot(each: Part): Part {
  return each.name !== 'etcd' ? each : {
    ...each, name: STORE_SLOT, component: etcdWithOwnStore, wiring: API,
    isChecked: true, hasTwin: true,
  };
}

/** An exercise's own controller: empty in the reference. */
export function extraPart(slot: string): Part {
  return part(slot, MASTER, undefined, API);
}

export function part(
  name: ComponentName,
  machine: string,
  component: AnyComponent | undefined,
  wiring: Part['wiring'],
  more: Partial<Part> = {},
): Part {
  const [slot = name] = name.split('/');
  return {
    name, slot, machine, component, wiring, listens: [name], ...more,
  };
}
