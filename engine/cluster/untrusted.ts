// Requests as they come out of realms. Nobody says that they have the form
// they should: what has not is refused by whoever serves it, and must not
// break who only looks on.

import { readHttp } from '../control-plane/apiserver/doors/request-info.ts';
import type { HostCall } from '../kernel/host-call.ts';
import type { HttpRequest } from '../machinery/contract/component.ts';
import type { ApiRequest } from '../machinery/contract/request.ts';

type Fields = Readonly<Record<string, unknown>>;

/** No fields for what is no object. */
export function fieldsOf(value: unknown): Fields {
  return typeof value === 'object' && value !== null ? value as Fields : {};
}

/** A text, or undefined. */
export function textOf(value: unknown): string | undefined {
  return typeof value === 'string' ? value : undefined;
}

const NEEDED = ['verb', 'group', 'version', 'resource'];
const OPTIONAL = ['subresource', 'namespace', 'name'];

/** The API request of a call; undefined if it is none, or one over HTTP. */
export function apiRequestOf(
  { request, client }: HostCall,
): ApiRequest | undefined {
  const { api } = fieldsOf(request);
  // Our own components say what they mean.
  if (client.spec.openNetwork) return api as ApiRequest | undefined;
  const fields = fieldsOf(api);
  for (const name of NEEDED) {
    if (typeof fields[name] !== 'string') return undefined;
  }
  for (const name of OPTIONAL) {
    const value = fields[name];
    if (value !== undefined && typeof value !== 'string') return undefined;
  }
  return api as ApiRequest;
}

const METHODS: readonly unknown[] = ['GET', 'POST', 'PUT', 'PATCH', 'DELETE'];

/** What a handed-in component asks for over HTTP. That of our own commands is
 *  left out: what they do is told by the store. */
export function httpRequestOf(call: HostCall): ApiRequest | undefined {
  return call.client.spec.openNetwork ? undefined : anyHttpRequestOf(call);
}

export function anyHttpRequestOf(
  { request }: HostCall,
): ApiRequest | undefined {
  const http = fieldsOf(fieldsOf(request).http);
  const isOne = METHODS.includes(http.method) && typeof http.path === 'string';
  return isOne ? readHttp(http as unknown as HttpRequest) : undefined;
}

/** What a stream is for: the objects that are watched, if it is a watch. */
export function purposeOf({ request }: HostCall): string {
  return textOf(fieldsOf(fieldsOf(request).api).resource) ?? '';
}
