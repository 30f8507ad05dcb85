// Limits for a scheduler that stands beside the cluster's own: it places Pods
// that name it, and tells of them. What it does not look at, it must not place.
// Upstream: no such net; each scheduler leaves others' Pods alone by itself.

import type { v1 } from '@clusterwright/engine';
import { fieldsOf, textOf } from '../../engine/entry/client.ts';
import type { ApiRequest } from '../../engine/entry/client.ts';
import type { Net } from './last-net.ts';

export class OwnPods implements Net {
  readonly #schedulerName: string;
  readonly #pods = new Map<string, v1.Pod>();

  constructor(schedulerName: string) {
    this.#schedulerName = schedulerName;
  }

  see({ resource }: ApiRequest, object: unknown, isGone = false): void {
    if (resource !== 'pods') return;
    const { name, namespace } = fieldsOf(fieldsOf(object)['metadata']);
    const key = `${textOf(namespace) ?? ''}/${String(name)}`;
    if (isGone) this.#pods.delete(key);
    else this.#pods.set(key, object as v1.Pod);
  }

  objection(request: ApiRequest): string | undefined {
    const { resource, subresource, namespace = '', name = '' } = request;
    if (resource === 'events') return this.#toTell(request);
    if (resource !== 'pods') return undefined;
    const pod = this.#pods.get(`${namespace}/${name}`);
    if (pod === undefined) return `pod ${name} was never looked at`;
    const need = subresource === 'binding' ? needBeyond(pod) : undefined;
    return this.#toOthers(pod) ?? (need && `pod ${name} has ${need}, which no `
      + 'exercise looks at');
  }

  /** Events are about Pods that it may write to, or that are gone. */
  #toTell({ body }: ApiRequest): string | undefined {
    const { namespace, name } = fieldsOf(fieldsOf(body)['regarding']);
    const pod = this.#pods.get(`${textOf(namespace) ?? ''}/${String(name)}`);
    return pod && this.#toOthers(pod);
  }

  #toOthers({ metadata: { name }, spec }: v1.Pod): string | undefined {
    const { schedulerName = '' } = spec;
    return schedulerName === this.#schedulerName ? undefined
      : `pod ${name} is ${schedulerName}'s to place`;
  }
}

/** Names what the cluster's own scheduler would have to see to: without it the
 *  Pod might never start. */
function needBeyond({ spec }: v1.Pod): string | undefined {
  const { volumes = [], affinity = {} } = spec;
  const isClaimed = volumes.some(({ persistentVolumeClaim, ephemeral }) =>
    persistentVolumeClaim !== undefined || ephemeral !== undefined);
  if (isClaimed) return 'volume claims';
  const terms = [affinity.podAffinity, affinity.podAntiAffinity]
    .flatMap((each) =>
      each?.requiredDuringSchedulingIgnoredDuringExecution ?? []);
  return terms.length === 0 ? undefined : 'required Pod affinity';
}
