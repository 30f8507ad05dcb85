// Builds the view of the cluster that is used to route external traffic. The
// view has the stored API objects and says which machines are reachable from
// outside.

import { NO_BALANCERS } from '../machinery/api/well-known.ts';
import { nodeAddress } from '../machinery/packets/addresses.ts';
import type { ClusterView } from '../world/traffic/index.ts';
import type { Builder } from './create-cluster.ts';

export function sightOf(builder: Builder): ClusterView {
  const { kernel, state, nodes } = builder;
  let names: readonly string[] = [];
  const machines = (): readonly string[] =>
    (names.length === nodes.size ? names : names = [...nodes.keys()]);
  return {
    state,
    machines,
    isExcluded: (machine) =>
      nodes.get(machine)?.labels?.[NO_BALANCERS] !== undefined,
    addressOf: (machine) => nodeAddress(machines().indexOf(machine) + 1),
    balancerAt: (address) => builder.cloud?.balancerAt(address),
    answers(machine) {
      const users = kernel.instance('traffic');
      const shim = kernel.instance(`shim/${machine}`);
      return shim.state === 'running' && !kernel.network.isCut(users, shim)
        && !kernel.network.isCut(shim, users);
    },
  };
}
