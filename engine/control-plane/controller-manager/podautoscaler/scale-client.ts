// Reads and writes the scale subresource of an object of any kind.
// Upstream: client-go/scale, with its RESTMapper. In this simulator, custom
// resource kinds are looked up through discovery on every use.

import type { Process } from '../../../kernel/process.ts';
import type * as autoscalingv2 from '../../../machinery/api/autoscalingv2.ts';
import { RESOURCES } from '../../../machinery/api/resource.ts';
import type { Client } from '../../../machinery/contract/component.ts';
import { send } from './rest-client.ts';

export interface Scale {
  readonly metadata: { readonly resourceVersion: string };
  readonly spec: { readonly replicas?: number };
  readonly status: { readonly replicas: number; readonly selector?: string };
}

/** An object's Scale, and the URL path that it was read from. */
export interface ScaleTarget {
  readonly path: string;
  readonly scale: Scale;
}

/** The maximum number of attempts for a write that hits conflicts. */
const TRIES = 5;
const CONFLICT = 409;

/** Reads a target's Scale. Returns an error message if the object does not
 *  exist or has no scale subresource. */
export function* readScale(
  client: Client,
  namespace: string,
  { apiVersion = '', kind, name }: autoscalingv2.CrossVersionObjectReference,
): Process<ScaleTarget | string> {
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

/** Sets the replica count, retrying on conflicts. Returns an error message if
 *  it fails. */
export function* writeScale(
  client: Client,
  wait: () => Process,
  { path, scale }: ScaleTarget,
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
  /** The path of the group version, such as '/apis/apps/v1'. */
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

/** Fetches a discovery document. Returns an empty object if there is none. */
function* read<T>(client: Client, path: string): Process<Partial<T>> {
  const { body, problem } = yield* send(client, { method: 'GET', path });
  return problem === undefined ? body as T : {};
}
