// Update strategies for the ephemeralcontainers and resize subresources of a
// Pod.
// Upstream: pkg/registry/core/pod/strategy.go (podEphemeralContainersStrategy,
// podResizeStrategy). As in upstream, all other fields keep their old values.

import type * as v1 from '../../../machinery/api/v1.ts';
import { countSpec } from './update-strategy.ts';

export function withEphemeral(object: v1.Pod, old: v1.Pod): v1.Pod {
  const { ephemeralContainers } = object.spec;
  return withSpec(object, old, { ...old.spec, ephemeralContainers });
}

export function withResources(object: v1.Pod, old: v1.Pod): v1.Pod {
  const { spec } = old;
  const containers = taken(object.spec.containers, spec.containers);
  if (spec.initContainers === undefined) {
    return withSpec(object, old, { ...spec, containers });
  }
  const initContainers
    = taken(object.spec.initContainers, spec.initContainers);
  return withSpec(object, old, { ...spec, containers, initContainers });
}

function withSpec(object: v1.Pod, old: v1.Pod, spec: v1.PodSpec): v1.Pod {
  const { metadata: { managedFields } } = object;
  const metadata = managedFields === undefined
    ? old.metadata : { ...old.metadata, managedFields };
  return countSpec({ ...old, metadata, spec }, old);
}

function taken(
  containers: readonly v1.Container[] = [],
  old: readonly v1.Container[],
): readonly v1.Container[] {
  return old.map((container) => {
    const now = containers.find(({ name }) => name === container.name);
    return now === undefined ? container
      : { ...container, resources: now.resources ?? {} };
  });
}
