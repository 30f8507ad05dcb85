// A highly available control plane: creates the replicas of each component,
// connects them, and tracks which replica is the leader.
// Upstream: kubeadm's stacked topology behind a load balancer.

import { apiServer, replicaOf, storageOverMembers }
  from '../../control-plane/apiserver/index.ts';
import type { ApiServerContext } from '../../control-plane/apiserver/index.ts';
import { etcdMember } from '../../control-plane/etcd/index.ts';
import type { InstanceSpec } from '../../kernel/instance.ts';
import type * as coordinationv1 from '../../machinery/api/coordinationv1.ts';
import type { Component } from '../../machinery/contract/component.ts';
import { elected } from '../../machinery/leader-election/run-when-leading.ts';
import type { RecordedBody } from '../../machinery/contract/journal.ts';
import { nodeAddress } from '../../machinery/packets/addresses.ts';
import { Balancer } from './apiserver-balancer.ts';
import { completed, controlPlaneNode, machineNames }
  from './control-plane-spec.ts';
import type { ControlPlaneSpec } from './control-plane-spec.ts';
import type { Builder } from '../create-cluster.ts';
import type { NodeSpec } from '../options.ts';
import { ElectedProcesses } from './elected-processes.ts';
import { apiServerOptions, CLOUD_MANAGER, CONTROLLER_MANAGER }
  from '../slots.ts';
import type { AnyComponent, ClusterDependencies, Part } from '../slots.ts';

const SCHEDULER = 'kube-scheduler';
const SERVER = 'kube-apiserver';

export class ControlPlane {
  readonly processes: ElectedProcesses;
  readonly #builder: Builder;
  readonly #dependencies: ClusterDependencies;
  readonly #spec: Required<ControlPlaneSpec>;
  readonly #balancer: Balancer;
  /** The latest etcd revision in the simulation's event log, and the keys that
   *  changed in that revision. */
  #revision = 0;
  readonly #keys = new Set<string>();
  /** The etcd members whose last reported role is leader, with their terms. */
  readonly #terms = new Map<string, number>();

  /** Throws if the spec is invalid. */
  constructor(
    builder: Builder,
    dependencies: ClusterDependencies,
    spec: ControlPlaneSpec,
  ) {
    this.#builder = builder;
    this.#dependencies = dependencies;
    this.#spec = completed(spec);
    this.processes = new ElectedProcesses(builder);
    this.#balancer = new Balancer(
      builder.kernel, replicaNames(SERVER, this.#spec.apiServers));
  }

  /** The control plane machines that are also registered as Nodes. */
  get nodes(): readonly NodeSpec[] {
    const { kubelets, machines } = this.#spec;
    return kubelets ? machineNames(machines).map(controlPlaneNode) : [];
  }

  hasMachine(name: string): boolean {
    return machineNames(this.#spec.machines).includes(name);
  }

  /** The replicas of kube-controller-manager and, in a cloud, of
   *  cloud-controller-manager. Only an HA control plane has them. Otherwise
   *  each controller runs as a separate process. */
  get managers(): readonly Part[] {
    const names = this.#builder.cloud === undefined
      ? [CONTROLLER_MANAGER] : [CONTROLLER_MANAGER, CLOUD_MANAGER];
    return names.flatMap((name) => replicas({
      name, slot: name, machine: '', component: elected(() => {}),
      wiring: { api: SERVER },
    }, this.#spec.managers, () => ({ isElected: true })));
  }

  /** Given a component of a non-HA control plane, returns its HA replicas. */
  replicasOf(part: Part): readonly Part[] {
    const { machines, apiServers, managers } = this.#spec;
    const members = replicaNames('etcd', machines);
    if (part.name === 'etcd') {
      const component = etcdMember({ members });
      return replicas(part, machines, () => ({ component }));
    }
    if (part.name === SERVER) {
      return replicas(part, apiServers, (machine) => ({
        component: this.#server(machine, members), wiring: {},
      }));
    }
    if (part.name === SCHEDULER) {
      const work = part.component as Component;
      // `elected` wraps the scheduler in leader election. Copy its `checkFlags`
      // property to the wrapper, so that a bad configuration is still rejected
      // early.
      const component = Object.assign(elected(work), work);
      return replicas(part, managers, () => ({ component, isElected: true }));
    }
    if (part.group === undefined) return [part];
    return replicas(part, managers, (machine) =>
      ({ within: `${part.group}/${machine}` }));
  }

  /** Returns what a component connects to in an HA cluster, such as the load
   *  balancer. These connections override or extend its usual ones. */
  wiringOf({ name, machine, wiring, isElected }: Part): InstanceSpec['wiring'] {
    const { pinned } = this.#spec;
    const api = Object.hasOwn(pinned, machine)
      ? `${SERVER}/${pinned[machine]}` : this.#balancer;
    return {
      ...wiring['api'] !== undefined && { api },
      ...isElected && { process: this.processes.capabilityOf(name) },
    };
  }

  start(): void {
    this.#balancer.start();
  }

  /** Whether to keep a record in the simulation's event log. Every etcd member
   *  records each write, in the same order, so only the first record of a write
   *  is kept. */
  admits(actor: string, body: RecordedBody): boolean {
    if (body.kind === 'raft') {
      if (body.role === 'leader') this.#terms.set(actor, body.term);
      else this.#terms.delete(actor);
    }
    if (body.kind !== 'stored') return true;
    if (body.rv < this.#revision) return false;
    if (body.rv > this.#revision) this.#keys.clear();
    this.#revision = body.rv;
    const key = `${body.resource} ${body.key}`;
    return !this.#keys.has(key) && this.#keys.add(key).has(key);
  }

  /** Returns the running leader among a component's replicas. For etcd, this is
   *  the leader with the highest term. For other components, it is the holder
   *  of the Lease. */
  leaderOf(slot: string): string | undefined {
    const { kernel, state } = this.#builder;
    const isAlive = (name: string): boolean =>
      kernel.instances.get(name)?.isAlive === true;
    if (slot === 'etcd') {
      return [...this.#terms].sort(([, a], [, b]) => b - a)
        .find(([name]) => isAlive(name))?.[0];
    }
    const lease = state.get('leases.coordination.k8s.io', `kube-system/${slot}`,
    ) as coordinationv1.Lease | undefined;
    const name = `${slot}/${lease?.spec.holderIdentity?.split('_')[0]}`;
    return this.processes.leads(name) ? name : undefined;
  }

  /** Creates an API server that tries the etcd member on its own machine
   *  first. */
  #server(machine: string, members: readonly string[]): AnyComponent {
    const options = apiServerOptions(this.#builder.options, this.#dependencies);
    const beside = members.indexOf(`etcd/${machine}`);
    const inTurn = [...members.slice(beside), ...members.slice(0, beside)];
    return (given: ApiServerContext) => {
      const ctx = { ...given, store: storageOverMembers(given, inTurn) };
      const replica = replicaOf(ctx, this.#addressOf(machine));
      apiServer(ctx, { ...options, replica });
    };
  }

  #addressOf(machine: string): string {
    const index = [...this.#builder.nodes.keys()].indexOf(machine);
    return index < 0 ? `10.200.0.${machine.slice('cp-'.length)}`
      : nodeAddress(index + 1);
  }
}

function replicaNames(slot: string, count: number): string[] {
  return machineNames(count).map((machine) => `${slot}/${machine}`);
}

function replicas(
  part: Part,
  count: number,
  more: (machine: string) => Partial<Part>,
): Part[] {
  return machineNames(count).map((machine) => {
    const name = `${part.slot}/${machine}`;
    return { ...part, name, machine, listens: [name], ...more(machine) };
  });
}
