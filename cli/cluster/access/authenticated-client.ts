// Calls the simulated API server on behalf of an HTTP client, so that each
// request is authorized against that client's roles.

import type {
  ApiRequest, HttpRequest, Millis, Outcome,
} from '../../../engine/entry/api-client.ts';
import type { Credentials, HttpResponse }
  from '../../../engine/entry/served-cluster.ts';
import type { Gateway, Listener } from '../gateway.ts';
import { responseTo } from '../http-errors.ts';

export class Sender {
  readonly credentials: Credentials;
  readonly #gateway: Gateway;

  constructor(gateway: Gateway, credentials: Credentials) {
    this.#gateway = gateway;
    this.credentials = credentials;
  }

  /** Returns a sender for the same cluster with different credentials. */
  as(credentials: Credentials): Sender {
    return new Sender(this.#gateway, credentials);
  }

  /** Sends an HTTP request. Never rejects: errors become HTTP responses. */
  async http(request: HttpRequest): Promise<HttpResponse> {
    return responseOf(await this.#gateway.call(this.#message(request)));
  }

  /** Sends an already parsed API request, for exec and portforward. Never
   *  rejects. Use `responseTo` to turn an error into a response. `timeoutMs` is
   *  in simulated time and defaults to one minute. */
  call(api: ApiRequest, timeoutMs?: Millis): Promise<Outcome> {
    return this.#gateway.call({ api, as: this.credentials },
      timeoutMs === undefined ? {} : { timeoutMs });
  }

  /** Opens a watch, and returns a function that closes it. */
  watch(request: HttpRequest, listener: Required<Listener>): () => void {
    return this.#gateway.open(this.#message(request), listener);
  }

  #message(request: HttpRequest): { readonly http: HttpRequest } {
    const { token, user, groups, uid } = this.credentials;
    const headers: Record<string, string> = { ...request.headers };
    if (token !== undefined) headers['authorization'] = `Bearer ${token}`;
    if (user !== undefined) headers['impersonate-user'] = user;
    if (groups !== undefined) headers['impersonate-group'] = groups.join(',');
    if (uid !== undefined) headers['impersonate-uid'] = uid;
    return { http: { ...request, headers } };
  }
}

export function responseOf(outcome: Outcome): HttpResponse {
  return outcome.ok ? outcome.value as HttpResponse : responseTo(outcome.error);
}
