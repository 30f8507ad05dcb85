// Prints the output of `kubectl set env --list`.
// Upstream: kubectl/pkg/cmd/set/env/env_resolve.go. The behavior matches
// kubectl's.

import type { ApiObject } from '../../machinery/api/meta.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import type { Invocation } from '../invocation.ts';
import type { Resolve } from './env-values.ts';

/** Prints variables as NAME=value lines. A `valueFrom` reference is printed as
 *  a comment unless `resolve` returns its value. */
export function listVariables(
  { containers, initContainers = [] }: v1.PodSpec,
  isMeant: (name: string) => boolean,
  owner: ApiObject,
  { say, complain }: Pick<Invocation, 'complain' | 'say'>,
  resolve?: Resolve,
): void {
  for (const container of [...containers, ...initContainers]) {
    if (!isMeant(container.name)) continue;
    say(`# ${owner.kind} ${owner.metadata.name}, container ${container.name}`);
    const problems = new Map<string, string[]>();
    for (const { name, value = '', valueFrom } of container.env ?? []) {
      if (valueFrom === undefined) {
        say(`${name}=${value}`);
        continue;
      }
      try {
        if (resolve !== undefined) {
          say(`${name}=${resolve(valueFrom, container, owner)}`);
          continue;
        }
      } catch (error) {
        const { message } = error as Error;
        problems.set(message, [...problems.get(message) ?? [], name]);
      }
      say(`# ${name} from ${sourceText(valueFrom)}`);
    }
    [...problems].map(([why, names]) =>
      `error retrieving reference for ${names.sort().join(', ')}: ${why}`)
      .sort().forEach(complain);
  }
}

function sourceText(source: v1.EnvVarSource): string {
  const { configMapKeyRef, secretKeyRef, fieldRef, resourceFieldRef } = source;
  if (configMapKeyRef !== undefined) {
    return `configmap ${configMapKeyRef.name}, key ${configMapKeyRef.key}`;
  }
  if (secretKeyRef !== undefined) {
    return `secret ${secretKeyRef.name}, key ${secretKeyRef.key}`;
  }
  if (fieldRef !== undefined) return `field path ${fieldRef.fieldPath}`;
  if (resourceFieldRef === undefined) return 'invalid valueFrom';
  const { containerName = '', resource } = resourceFieldRef;
  const of = containerName === '' ? '' : `${containerName}/`;
  return `resource field ${of}${resource}`;
}
