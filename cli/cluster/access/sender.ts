// Asks the engine's API server in the name of whoever has sent a request, so
// that the engine holds each question against that sender's roles.

import type {
  ApiRequest, HttpRequest, Millis, Outcome,
} from '../../../engine/entry/client.ts';
import type { Credentials, HttpResponse }
  from '../../../engine/entry/serving.ts';
import type { Gateway, Listener } from '../gateway.ts';
import { responseTo } from '../refusal.ts';

export class Sender {
  readonly credentials: Credentials;
  readonly #gateway: Gateway;

  constructor(gateway: Gateway, credentials: Credentials) {
    this.#gateway = gateway;
    this.credentials = credentials;
  }

  /** Makes a sender with other credentials at the same cluster. */
  as(credentials: Credentials): Sender {
    return new Sender(this.#gateway, credentials);
  }

  /** Sends HTTP. Never rejects: a refusal is an answer with its code. */
  async http(request: HttpRequest): Promise<HttpResponse> {
    return responseOf(await this.#gateway.call(this.#message(request)));
  }

  /** Sends a request taken apart, as exec and portforward need it. Never
   *  rejects; `responseTo` makes an answer of a refusal. `timeoutMs` counts in
   *  the cluster's time, and is a minute by default. */
  call(api: ApiRequest, timeoutMs?: Millis): Promise<Outcome> {
    return this.#gateway.call({ api, as: this.credentials },
      timeoutMs === undefined ? {} : { timeoutMs });
  }

  /** Opens a watch, and returns what closes it. */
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
