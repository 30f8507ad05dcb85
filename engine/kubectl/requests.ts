// Sends requests as raw HTTP, for features that the typed client lacks: field
// validation, dry runs and warning headers.
// Upstream: cli-runtime/pkg/resource Helper, with client-go/rest's warning
// handler. The query parameters match kubectl's.

import type { Process } from '../kernel/process.ts';
import { ApiError, fromStatus } from '../machinery/api/errors.ts';
import type { ApiObject, Status } from '../machinery/api/meta.ts';
import { apiVersionOf } from '../machinery/api/resource.ts';
import type { Resource } from '../machinery/api/resource.ts';
import type { HttpRequest } from '../machinery/contract/component.ts';
import { UsageError } from './errors.ts';
import type { Invocation } from './invocation.ts';
import { sorted } from './sorted.ts';

/** The target of a request. Without a name, it is the whole collection. */
export interface RequestTarget {
  readonly resource: Resource;
  readonly namespace?: string | undefined;
  readonly name?: string | undefined;
  readonly subresource?: string | undefined;
}

export interface RawRequest extends RequestTarget {
  readonly method: HttpRequest['method'];
  /** Query parameters. Undefined values are omitted. */
  readonly query?: Readonly<Record<string, string | undefined>>;
  readonly contentType?: string;
  readonly body?: unknown;
}

/** Returns an object's request target. Throws a UsageError if it has no
 *  name. */
export function placeOf(
  resource: Resource, { metadata }: ApiObject,
): RequestTarget {
  const { namespace, name } = metadata;
  // Manifests are not validated yet, so the name could be a number or null.
  if (typeof name === 'string' && name !== '') {
    return { resource, namespace, name };
  }
  throw new UsageError('resource name may not be empty');
}

/** Sends a request, prints the server's warnings and returns the response body.
 *  Throws an ApiError if the request fails. */
export function* send(
  { client, warn }: Pick<Invocation, 'client' | 'warn'>,
  { method, query = {}, contentType, body: sent, ...place }: RawRequest,
): Process<ApiObject> {
  const { code, headers, body } = yield* client.request({
    method,
    path: `${pathOf(place)}${queryOf(query)}`,
    ...(contentType === undefined ? {}
      : { headers: { 'Content-Type': contentType } }),
    // Sort the keys as Go does when it serializes a map, so that the server
    // reports errors in the same order as for the real kubectl.
    ...(sent === undefined ? {} : { body: sorted(sent) }),
  });
  for (const text of warningsIn(headers)) warn(text);
  if (code < 400) return body as ApiObject;
  if ((body as ApiObject).kind === 'Status') throw fromStatus(body as Status);
  throw new ApiError('NotFound',
    'the server could not find the requested resource', { code });
}

function pathOf(
  { resource, namespace, name, subresource }: RequestTarget,
): string {
  const version = apiVersionOf(resource);
  const parts = [
    resource.group === '' ? 'api' : 'apis', version,
    ...(namespace === undefined ? []
      : ['namespaces', encodeURIComponent(namespace)]),
    resource.resource,
    ...(name === undefined ? [] : [encodeURIComponent(name)]),
    ...(subresource === undefined ? [] : [subresource]),
  ];
  return `/${parts.join('/')}`;
}

function queryOf(query: Readonly<Record<string, string | undefined>>): string {
  const parts = Object.entries(query).flatMap(([key, value]) =>
    (value === undefined ? [] : [`${key}=${encodeURIComponent(value)}`]));
  return parts.length === 0 ? '' : `?${parts.join('&')}`;
}

/** Parses the Warning header (RFC 7234): `299 - "text", 299 - "text"`. */
export function warningsIn(
  headers: Readonly<Record<string, string>>,
): readonly string[] {
  const found = (headers['Warning'] ?? '').match(/"(?:[^"\\]|\\.)*"/g) ?? [];
  return found.map((text) => JSON.parse(text) as string);
}
