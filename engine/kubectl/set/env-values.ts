// Resolves `valueFrom` references for `kubectl set env --list --resolve`.
// Upstream: kubectl/pkg/cmd/set/env/env_resolve.go. The messages match
// kubectl's.

import type { Process } from '../../kernel/process.ts';
import { fromBase64 } from '../../machinery/api/base64.ts';
import type { ApiObject } from '../../machinery/api/meta.ts';
import { milliValue } from '../../machinery/api/quantity.ts';
import { configmaps, secrets } from '../../machinery/api/resource.ts';
import type { Resource } from '../../machinery/api/resource.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import type { Invocation } from '../invocation.ts';

/** Returns a reference's value. Throws an Error if it cannot be resolved. */
export type Resolve = (
  source: v1.EnvVarSource,
  container: v1.Container,
  owner: ApiObject,
) => string;

/** Lists the namespace's ConfigMaps and Secrets and returns a resolver. */
export function* resolver(
  { args: { namespace }, client }: Invocation,
): Process<Resolve> {
  const read = function* (
    resource: Resource,
  ): Process<(name: string, key: string, kind: string) => string> {
    const { items } = yield* client.resource(resource).list({ namespace });
    const found = items as readonly v1.ConfigMap[];
    return (name, key, kind) => {
      const object = found.find(({ metadata }) => metadata.name === name);
      if (object === undefined) {
        throw new Error(`${resource.resource} "${name}" not found`);
      }
      const value = object.data?.[key];
      if (value !== undefined) return value;
      throw new Error(`key ${key} not found in ${kind} ${name}`);
    };
  };
  const ofConfigMap = yield* read(configmaps);
  const ofSecret = yield* read(secrets);
  return ({ configMapKeyRef, secretKeyRef, fieldRef, resourceFieldRef },
    container, { metadata }) => {
    if (secretKeyRef !== undefined) {
      const { name = '', key } = secretKeyRef;
      return fromBase64(ofSecret(name, key, 'secret'));
    }
    if (configMapKeyRef !== undefined) {
      const { name = '', key } = configMapKeyRef;
      return ofConfigMap(name, key, 'config map');
    }
    if (fieldRef !== undefined) return fieldOf(metadata, fieldRef.fieldPath);
    if (resourceFieldRef === undefined) throw new Error('invalid valueFrom');
    return amountOf(container, resourceFieldRef);
  };
}

function fieldOf(metadata: ApiObject['metadata'], path: string): string {
  const [, field = '', key] = /^metadata\.(\w+)(?:\['(.+)'\])?$/.exec(path)
    ?? [];
  const { name, namespace = '', uid = '', labels, annotations } = metadata;
  const texts: Readonly<Record<string, string>> = { name, namespace, uid };
  const maps: Readonly<Record<string, unknown>> = { labels, annotations };
  if (key === undefined && Object.hasOwn(texts, field)) return texts[field]!;
  if (!Object.hasOwn(maps, field)) {
    throw new Error(`unsupported fieldPath: ${path}`);
  }
  const map = (maps[field] ?? {}) as Readonly<Record<string, string>>;
  return key === undefined ? Object.keys(map).sort()
    .map((each) => `${each}=${JSON.stringify(map[each])}`).join('\n')
    : map[key] ?? '';
}

function amountOf(
  { resources = {} }: v1.Container,
  { resource, divisor = '1' }: v1.ResourceFieldSelector,
): string {
  const [part, name] = resource.split('.') as ['limits' | 'requests', string];
  const amount = milliValue(resources[part]?.[name] ?? '0');
  const unit = milliValue(divisor) || 1_000;
  return String(Math.ceil(amount / unit));
}
