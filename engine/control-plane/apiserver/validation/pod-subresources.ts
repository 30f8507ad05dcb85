// Validates updates to a Pod through its ephemeralcontainers and resize
// subresources.
// Upstream: pkg/apis/core/validation ValidatePodEphemeralContainersUpdate and
// ValidatePodResize. The errors match upstream's, without the diff of Go
// structs.

import { isEqual } from '../../../machinery/api/equal.ts';
import { dnsLabel } from '../../../machinery/api/names.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import { isSet } from './checks.ts';
import type { Place } from './place.ts';

/** Fields that an ephemeral container must not set. */
const NOT_EPHEMERAL = [
  'ports', 'livenessProbe', 'readinessProbe', 'startupProbe', 'lifecycle',
] as const;

export function checkEphemeral(
  { spec }: v1.Pod,
  { spec: old, metadata }: v1.Pod,
  root: Place,
): void {
  if (isMirror(metadata)) {
    return root.forbidden('static pods do not support ephemeral containers');
  }
  const at = root.at('spec').at('ephemeralContainers');
  const { ephemeralContainers: now = [], containers, initContainers = [] }
    = spec;
  const others = [...containers, ...initContainers].map(({ name }) => name);
  const names = new Set(others);
  at.each(now, (container, place) => {
    const { name, image, targetContainerName: target } = container;
    if (!isSet(name)) place.at('name').required();
    else {
      place.at('name').name(name, dnsLabel);
      if (names.has(name)) place.at('name').duplicate(name);
      names.add(name);
    }
    if (!isSet(image)) place.at('image').required();
    for (const field of NOT_EPHEMERAL) {
      if (container[field] === undefined) continue;
      place.at(field).forbidden('cannot be set for an Ephemeral Container');
    }
    if (isSet(target) && !others.includes(target)) {
      place.at('targetContainerName').notFound(target);
    }
  });
  for (const container of old.ephemeralContainers ?? []) {
    const { name } = container;
    const found = now.find((each) => each.name === name);
    if (found !== undefined && isEqual(found, container)) continue;
    const what = found === undefined ? 'removed' : 'changed';
    at.forbidden(`existing ephemeral containers "${name}" may not be ${what}`);
  }
}

function isMirror({ annotations }: v1.ObjectMeta): boolean {
  return annotations?.['kubernetes.io/config.mirror'] !== undefined;
}

export function checkResize(pod: v1.Pod, old: v1.Pod, root: Place): void {
  if (isMirror(old.metadata)) {
    return root.forbidden('static pods cannot be resized');
  }
  const spec = root.at('spec');
  for (const list of ['containers', 'initContainers'] as const) {
    const before = old.spec[list] ?? [];
    spec.at(list).each(pod.spec[list], ({ resources: now }, place, index) => {
      const was = before[index]?.resources;
      for (const kind of ['limits', 'requests'] as const) {
        checkKept(now?.[kind], was?.[kind], place.at('resources').at(kind));
      }
    });
  }
}

const RESIZABLE = ['cpu', 'memory'];

function checkKept(
  now: v1.ResourceList = {},
  old: v1.ResourceList = {},
  at: Place,
): void {
  const word = at.path.endsWith('limits') ? 'limits' : 'requests';
  for (const name of Object.keys(old)) {
    if (RESIZABLE.includes(name) && now[name] === undefined) {
      at.forbidden(`resource ${word} cannot be removed`);
      return;
    }
  }
  const isOther = [...Object.keys(now), ...Object.keys(old)].some((name) =>
    !RESIZABLE.includes(name) && now[name] !== old[name]);
  if (isOther) at.forbidden('only cpu and memory resources are mutable');
}
