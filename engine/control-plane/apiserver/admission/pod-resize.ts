// Admission plugin that rejects resizing a Pod beyond its node's allocatable
// CPU or memory.
// Upstream: plugin/pkg/admission/podresize. The message matches upstream's.

import type { ApiObject } from '../../../machinery/api/meta.ts';
import { podRequests } from '../../../machinery/api/pods.ts';
import { milliValue } from '../../../machinery/api/quantity.ts';
import { nodes } from '../../../machinery/api/resource.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import { forbidden } from '../refusals.ts';
import type { AdmissionReads, AdmissionRequest, Plugin } from './request.ts';

export const podResize: Plugin = { check: checkCapacity };

function checkCapacity(
  { resource, subresource, name = '' }: AdmissionRequest,
  reads: AdmissionReads,
  object: ApiObject | undefined,
): void {
  if (subresource !== 'resize' || object === undefined) return;
  const pod = object as v1.Pod;
  const node = reads.get(nodes, pod.spec.nodeName ?? '') as v1.Node | undefined;
  if (node === undefined) return;
  const asked = podRequests(pod);
  for (const what of ['cpu', 'memory']) {
    const there = milliValue(node.status?.allocatable?.[what] ?? 0);
    const wanted = asked[what] ?? 0;
    if (wanted <= there) continue;
    const unit = what === 'cpu' ? 1 : 1_000;
    throw forbidden(resource, name, 'node didn\'t have enough allocatable '
      + `resources: ${what}, requested: ${wanted / unit}, allocatable: ${
        there / unit}`, [{ reason: 'NodeCapacity' }]);
  }
}
