// Implements the scale subresource of a custom resource, using the field paths
// in its CRD.
// Upstream:
// apiextensions-apiserver/pkg/registry/customresource/{etcd,validator}.go.

import { copyOf } from '../../../kernel/copy.ts';
import type { CustomResourceSubresourceScale }
  from '../../../machinery/api/apiextensionsv1.ts';
import type { ApiObject } from '../../../machinery/api/meta.ts';
import { isRecord } from '../validation/decode.ts';
import type { Place } from '../validation/place.ts';
import type { Scaling } from './kind.ts';

type Json = Readonly<Record<string, unknown>>;

const INT32_MAX = 2_147_483_647;

export function scalingOf(scale: CustomResourceSubresourceScale): Scaling {
  const { specReplicasPath, statusReplicasPath, labelSelectorPath } = scale;
  const numberAt = (object: object, path: string): number | undefined =>
    valueAt(object, path) as number | undefined;
  return {
    specReplicasPath,
    read: (object) => ({
      replicas: numberAt(object, specReplicasPath),
      current: numberAt(object, statusReplicasPath) ?? 0,
      selector: labelSelectorPath === undefined ? ''
        : (valueAt(object, labelSelectorPath) ?? '') as string,
    }),
    write: (object, replicas) =>
      withValue(object as unknown as Json, stepsOf(specReplicasPath),
        replicas) as unknown as ApiObject,
  };
}

/** Splits a path such as '.spec.replicas' into field names. */
function stepsOf(path: string): readonly string[] {
  return path.slice(1).split('.');
}

function valueAt(object: object, path: string): unknown {
  return stepsOf(path).reduce<unknown>((at, name) =>
    (isRecord(at) && Object.hasOwn(at, name) ? at[name] : undefined), object);
}

function withValue(
  object: Json,
  [name = '', ...rest]: readonly string[],
  value: unknown,
): Json {
  const inner = isRecord(object[name]) ? object[name] : {};
  const next = rest.length === 0 ? value : withValue(inner, rest, value);
  return { ...copyOf(object), [name]: next };
}

export function checkScale(
  object: ApiObject,
  scale: CustomResourceSubresourceScale | undefined,
  at: Place,
): void {
  if (scale === undefined) return;
  for (const path of [scale.specReplicasPath, scale.statusReplicasPath]) {
    const value = valueAt(object, path);
    if (typeof value !== 'number') continue;
    const place = at.at(path);
    if (value < 0) place.invalid(value, 'should be a non-negative integer');
    else if (value > INT32_MAX) {
      place.invalid(value, `should be less than or equal to ${INT32_MAX}`);
    }
  }
}
