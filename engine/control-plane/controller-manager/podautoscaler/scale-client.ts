// Reads and writes how many Pods an object asks for, whatever its kind is.
// Upstream: client-go/scale, with its RESTMapper. Different: kinds that a
// definition adds are looked up whenever they are needed.

import type { Process } from '../../../kernel/process.ts';
import type * as autoscalingv2 from '../../../machinery/api/autoscalingv2.ts';
import { RESOURCES } from '../../../machinery/api/resource.ts';
import type { Client } from '../../../machinery/contract/component.ts';
import { send } from './requests.ts';

export interface Scale {
  readonly metadata: { readonly resourceVersion: string };
  readonly spec: { readonly replicas?: number };
  readonly status: { readonly replicas: number; readonly selector?: string };
}

/** Scale of an object, and the address at which it was read. */
export interface Found {
  readonly path: string;
  readonly scale: Scale;
}

/** Number of times that a write is tried while others come first. */
const TRIES = 5;
const CONFLICT = 409;

/** Answers with a sentence if there is no such object, or if it has no
 *  scale. */
export function* readScale(
  client: Client,
  namespace: string,
  { apiVersion = '', kind, name }: autoscalingv2.CrossVersionObjectReference,
): Process<Found | string> {
  const parts = apiVersion.split('/');
  if (parts.length > 2) {
    return `unexpected GroupVersion string: ${apiVersion}`;
  }
  const group = parts.length === 2 ? parts[0]! : '';
  const place = yield* placeOf(client, group, kind);
  if (place === undefined) {
    return `no matches for kind "${kind}" in group "${group}"`;
  }
  const path = `${place.root}/namespaces/${namespace}/${place.plural}/${
    name}/scale`;
  const { body, problem } = yield* send(client, { method: 'GET', path });
  return problem ?? { path, scale: body as Scale };
}

/** Asks for so many Pods, also if somebody else writes the object at the same
 *  time. Answers with a sentence if it fails. */
export function* writeScale(
  client: Client,
  wait: () => Process,
  { path, scale }: Found,
  replicas: number,
): Process<string | undefined> {
  let latest = scale;
  for (let left = TRIES; ; left -= 1) {
    const body = { ...latest, spec: { replicas } };
    const written = yield* send(client, { method: 'PUT', path, body });
    if (written.code !== CONFLICT || left === 1) return written.problem;
    const found = yield* send(client, { method: 'GET', path });
    if (found.problem === undefined) latest = found.body as Scale;
    yield* wait();
  }
}

interface Place {
  /** '/apis/apps/v1' */
  readonly root: string;
  readonly plural: string;
}

function* placeOf(
  client: Client,
  group: string,
  kind: string,
): Process<Place | undefined> {
  const known = RESOURCES.find((each) =>
    each.group === group && each.kind === kind);
  if (known !== undefined) {
    const root = group === '' ? '/api' : `/apis/${group}`;
    return { root: `${root}/${known.version}`, plural: known.resource };
  }
  const { versions = [] } = yield* read<ApiGroup>(client, `/apis/${group}`);
  for (const { groupVersion } of versions) {
    const root = `/apis/${groupVersion}`;
    const { resources = [] } = yield* read<ApiResources>(client, root);
    const own = resources.find((each) =>
      each.kind === kind && !each.name.includes('/'));
    if (own !== undefined) return { root, plural: own.name };
  }
  return undefined;
}

interface ApiGroup {
  readonly versions: readonly { readonly groupVersion: string }[];
}

interface ApiResources {
  readonly resources: readonly {
    readonly name: string;
    readonly kind: string;
  }[];
}

/** Reads a document of discovery; it is empty if there is none. */
function* read<T>(client: Client, path: string): Process<Partial<T>> {
  const { body, problem } = yield* send(client, { method: 'GET', path });
  return problem === undefined ? body as T : {};
}
