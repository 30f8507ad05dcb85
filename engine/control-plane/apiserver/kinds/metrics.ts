// The NodeMetrics and PodMetrics kinds, which report resource usage. They are
// served by metrics-server.
// Upstream: k8s.io/metrics/pkg/apis/metrics/v1beta1 and metrics-server's
// pkg/api/table.go.

import type { ApiObject, ResourceList } from '../../../machinery/api/meta.ts';
import { addQuantities } from '../../../machinery/api/quantity.ts';
import type { Resource } from '../../../machinery/api/resource.ts';
import { columns } from '../printing/index.ts';
import { defineKind } from './kind.ts';
import type { Kind } from './kind.ts';

interface Measured extends ApiObject {
  readonly window: string;
  readonly usage?: ResourceList;
  readonly containers?: readonly { readonly usage: ResourceList }[];
}

const COMMON = 'metadata !ObjectMeta, timestamp !time, window !string,';

function measured(
  resource: 'nodes' | 'pods',
  kind: string,
  structs: string,
): Kind<Measured> {
  const named: Resource<Measured> = Object.freeze({
    group: 'metrics.k8s.io', version: 'v1beta1', resource, kind, singular: '',
    shortNames: [], namespaced: resource === 'pods',
  });
  return defineKind<Measured>({
    resource: named,
    structs: `\n${kind}: ${COMMON}\n  ${structs}`,
    server: 'metrics-server',
    printer: {
      columns: columns('Name', 'cpu', 'memory', 'Window'),
      cells: ({ metadata, usage, containers = [], window }) => {
        const all = usage === undefined
          ? containers.map((each) => each.usage) : [usage];
        const sum = (name: string): string => all.reduce(
          (total, each) => addQuantities(total, each[name] ?? '0'), '0');
        return [metadata.name, sum('cpu'), sum('memory'), window];
      },
    },
  });
}

export const nodeMetrics = measured('nodes', 'NodeMetrics',
  'usage !{}quantity');
export const podMetrics = measured('pods', 'PodMetrics', `
  containers ![]ContainerMetrics
ContainerMetrics: name !string, usage !{}quantity
`);
