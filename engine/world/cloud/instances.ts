// The cluster's cloud VMs. The provider knows only whether a VM is powered on,
// not what runs on it, so a crashed VM still counts as running.
// Upstream: a provider's compute service.

import type { InstanceMetadata }
  from '../../control-plane/cloud-controller-manager/cloud-provider.ts';
import type { Provider } from './provider.ts';

export interface InstanceSpec {
  readonly name: string;
  readonly ip: string;
  readonly cpu: string;
  /** Defaults to the first zone of the provider's region. */
  readonly zone: string | undefined;
}

export interface Instance extends InstanceMetadata {
  isStopped: boolean;
}

export class Instances {
  readonly #provider: Provider;
  readonly #byName = new Map<string, Instance>();
  #rented = 0;

  constructor(provider: Provider) {
    this.#provider = provider;
  }

  rent({ name, ip, cpu, zone: asked }: InstanceSpec): void {
    const { name: scheme, region } = this.#provider;
    const zone = asked ?? `${region}-a`;
    this.#rented += 1;
    this.#byName.set(name, {
      providerID: `${scheme}://${zone}/vm-${this.#rented}`,
      instanceType: `standard-${cpu}`, zone, region, isStopped: false,
      nodeAddresses: [
        { type: 'InternalIP', address: ip },
        { type: 'Hostname', address: name },
        { type: 'InternalDNS', address: `${name}.${region}.internal` },
      ],
    });
  }

  /** Finds a Node's VM. If `providerID` is given, it must match, so a
   *  replacement VM with the same name is not returned. */
  find(name: string, providerID = ''): Instance | undefined {
    const found = this.#byName.get(name);
    return providerID === '' || found?.providerID === providerID
      ? found : undefined;
  }

  remove(name: string): void {
    this.#byName.delete(name);
  }

  stop(name: string): void {
    const instance = this.#byName.get(name);
    if (instance && this.#provider.keepsStopped) instance.isStopped = true;
    else this.remove(name);
  }

  start(name: string): void {
    const instance = this.#byName.get(name);
    if (instance) instance.isStopped = false;
  }
}
