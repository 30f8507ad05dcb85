// The RuntimeClass kind: selects the container runtime handler that runs a Pod.
// Upstream: pkg/registry/node/runtimeclass and pkg/apis/node/validation.

import { dnsLabel } from '../../../machinery/api/names.ts';
import type { Overhead, RuntimeClass, Scheduling }
  from '../../../machinery/api/nodev1.ts';
import { runtimeclasses } from '../../../machinery/api/resource.ts';
import { age, columns } from '../printing/index.ts';
import { each, immutable, named, struct } from '../validation/checks.ts';
import { checkLabels } from '../validation/meta.ts';
import { checkToleration } from '../validation/placement.ts';
import { checkAmounts } from '../validation/resources.ts';
import { defineKind } from './kind.ts';

export const runtimeClass = defineKind<RuntimeClass>({
  resource: runtimeclasses,
  structs: `
RuntimeClass: metadata !ObjectMeta, handler !string, overhead *Overhead,
  scheduling *Scheduling
Overhead: podFixed {}quantity
Scheduling: nodeSelector {}string, tolerations []Toleration
`,
  validation: {
    body: struct<RuntimeClass>({
      handler: (handler = '', at) => named(dnsLabel)(handler, at),
      overhead: struct<Overhead>({ podFixed: checkAmounts }),
      scheduling: struct<Scheduling>({
        nodeSelector: checkLabels, tolerations: each(checkToleration),
      }),
    }),
    update: (object, old, at) =>
      immutable(object.handler, old.handler, at.at('handler')),
  },
  printer: {
    columns: columns('Name', 'Handler', 'Age'),
    cells: ({ metadata, handler }, now) => [
      metadata.name, handler, age(metadata.creationTimestamp, now),
    ],
  },
});
