// Resolves the resource arguments of read commands such as `get` and
// `describe`, and fetches the objects.
// Upstream: cli-runtime/pkg/resource/builder.go and visitor.go. The selection
// and error messages match kubectl's.

import type { Process } from '../kernel/process.ts';
import { parseDuration } from '../machinery/api/duration.ts';
import { ApiError, fromStatus } from '../machinery/api/errors.ts';
import type { ApiObject, Millis, Status } from '../machinery/api/meta.ts';
import { apiVersionOf } from '../machinery/api/resource.ts';
import type { Resource } from '../machinery/api/resource.ts';
import { flagOf } from './arguments.ts';
import type { Arguments } from './arguments.ts';
import { UsageError } from './errors.ts';
import type { Invocation } from './invocation.ts';
import { readManifests } from './manifests.ts';
import { warningsIn } from './requests.ts';
import { typeAndName, typesNamed } from './targets.ts';

export interface ObjectQuery {
  readonly resource: Resource;
  /** The object's name. If absent, the objects are listed, subject to
   *  selectors. */
  readonly name?: string;
  /** The namespace, or '' for all namespaces. */
  readonly namespace: string;
}

export interface FoundObject {
  readonly resource: Resource;
  readonly object: ApiObject;
}

/** Returns the objects requested by the command's arguments or files. */
export function wantedObjects(invocation: Invocation): readonly ObjectQuery[] {
  const { args } = invocation;
  if (args.flags.has('filename') || args.flags.has('kustomize')) {
    return inManifests(invocation);
  }
  const [first = '', ...names] = args.words;
  const namespace = args.allNamespaces ? '' : args.namespace;
  const slashes = args.words.filter((word) => word.includes('/')).length;
  if (slashes > 0 && slashes < args.words.length) {
    throw new UsageError('there is no need to specify a resource type as a '
      + 'separate argument when passing arguments in resource/name form (e.g. '
      + "'kubectl get resource/<resource_name>' instead of 'kubectl get "
      + "resource resource/<resource_name>'");
  }
  const named = slashes > 0 ? args.words.map((word) => typeAndName(word, args))
    : typesNamed(first, args).flatMap((resource) =>
      names.map((name) => ({ resource, name })));
  if (named.length === 0) {
    return typesNamed(first, args).map((resource) => ({ resource, namespace }));
  }
  refuseNames(args, named.some(({ resource }) => resource.namespaced));
  return named.map((each) => ({ ...each, namespace }));
}

function refuseNames(args: Arguments, isNamespaced: boolean): void {
  if (flagOf(args, 'selector') || flagOf(args, 'field-selector')) {
    throw new UsageError('name cannot be provided when a selector is '
      + 'specified');
  }
  if (!args.allNamespaces || !isNamespaced) return;
  throw new UsageError('a resource cannot be retrieved by name across all '
    + 'namespaces');
}

function inManifests(invocation: Invocation): readonly ObjectQuery[] {
  const { manifests, problems: [problem] } = readManifests(invocation);
  if (problem !== undefined) throw problem;
  return manifests.map(({ resource, object: { metadata } }) =>
    ({ resource, name: metadata.name, namespace: metadata.namespace ?? '' }));
}

export function nothingFound(
  args: Arguments,
  wanted: readonly ObjectQuery[],
): string {
  const isNamespaced = wanted.every(({ resource }) => resource.namespaced);
  if (!isNamespaced || args.allNamespaces) return 'No resources found';
  return `No resources found in ${args.namespace} namespace.`;
}

/** Reads one object by name, or all items of a list. */
export function* findObjects(
  invocation: Invocation,
  wanted: ObjectQuery,
): Process<readonly FoundObject[]> {
  return foundIn(wanted.resource, yield* read(invocation, wanted));
}

/** Extracts a response's objects and adds `apiVersion` and `kind`, which list
 *  items lack. */
export function foundIn(
  resource: Resource, body: unknown,
): readonly FoundObject[] {
  const type = { apiVersion: apiVersionOf(resource), kind: resource.kind };
  const { items = [body] } = body as { readonly items?: readonly unknown[] };
  return items.map((object) =>
    ({ resource, object: { ...type, ...object as ApiObject } }));
}

type Query = Readonly<Record<string, string | undefined>>;

export interface ReadOptions {
  /** The Accept header. The default requests the plain JSON object. */
  readonly accept?: string;
  readonly query?: Query;
}

/** Sends a GET and prints the server's warnings. Throws an ApiError if the
 *  server refuses. */
export function* read(
  { client, args, warn }: Invocation,
  wanted: ObjectQuery,
  { accept = 'application/json', query = {} }: ReadOptions = {},
): Process<unknown> {
  const timeoutMs = requestTimeout(args);
  const { code, body, headers } = yield* client.request({
    method: 'GET', path: pathOf(args, wanted, query),
    headers: { Accept: accept },
  }, timeoutMs === undefined ? {} : { timeoutMs });
  warningsIn(headers).forEach(warn);
  if (code < 400) return body;
  const error = refusalIn(code, body);
  throw wanted.name === undefined && (body as Status).kind === 'Status'
    ? whileListing(error, wanted, args) : error;
}

export function refusalIn(code: number, body: unknown): ApiError {
  if ((body as Status).kind === 'Status') return fromStatus(body as Status);
  if (code === 500) {
    return new ApiError('InternalError', `an error on the server (${
      JSON.stringify(String(body).trim())}) has prevented the request from `
      + 'succeeding');
  }
  return new ApiError('NotFound', 'the server could not find the requested '
    + 'resource', { code });
}

/** Parses --request-timeout: a duration such as '30s', or a number of seconds.
 *  Returns undefined for 0, which means no timeout. */
export function requestTimeout(args: Arguments): Millis | undefined {
  const text = flagOf(args, 'request-timeout') ?? '0';
  const ms = /^\d+$/.test(text) ? Number(text) * 1_000 : parseDuration(text);
  if (ms !== undefined) return ms === 0 ? undefined : ms;
  throw new UsageError('Invalid timeout value. Timeout must be a single '
    + 'integer in seconds, or an integer followed by a corresponding time unit '
    + '(e.g. 1s | 2m | 3h)');
}

/** Adds the resource and the selectors to a failed list request's message. */
function whileListing(
  error: ApiError,
  { resource: { group, version, resource } }: ObjectQuery,
  args: Arguments,
): ApiError {
  const { reason, code, message } = error;
  if (code !== 400 && code !== 404) return error;
  const what = `"${group}/${version}, Resource=${resource}"`;
  const labels = flagOf(args, 'selector') ?? '';
  const fields = flagOf(args, 'field-selector') ?? '';
  const doing = labels === '' && fields === '' ? `Unable to list ${what}`
    : `Unable to find ${what} that match label selector "${labels}", field `
      + `selector "${fields}"`;
  return new ApiError(reason, `${doing}: ${message}`, { code });
}

/** Builds the URL path of a collection or object, with selectors from flags. */
export function pathOf(
  args: Arguments,
  { resource, name, namespace }: ObjectQuery,
  more: Query,
): string {
  const version = apiVersionOf(resource);
  const root = resource.group === '' ? `/api/${version}` : `/apis/${version}`;
  const space = resource.namespaced && namespace !== ''
    ? `/namespaces/${encodeURIComponent(namespace)}` : '';
  const path = `${root}${space}/${resource.resource}`;
  const subresource = flagOf(args, 'subresource');
  const query: Query = {
    ...(name === undefined && {
      labelSelector: flagOf(args, 'selector'),
      fieldSelector: flagOf(args, 'field-selector'),
    }), ...more,
  };
  const pairs = Object.entries(query).flatMap(([key, value]) =>
    (value === undefined ? [] : [`${key}=${encodeURIComponent(value)}`]));
  return [
    path, name === undefined ? '' : `/${encodeURIComponent(name)}`,
    name === undefined || !subresource ? '' : `/${subresource}`,
    pairs.length === 0 ? '' : `?${pairs.join('&')}`,
  ].join('');
}
