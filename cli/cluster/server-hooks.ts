// The server's extension points: encodings other than JSON, extra routes, and
// protocol upgrades. They are only called for authenticated requests.

import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Duplex } from 'node:stream';
import type { Sender } from './access/authenticated-client.ts';
import { decode, encoder, route, upgrade } from './wire/protocol-hooks.ts';

/** A request body in a form that the engine's API server can read. */
export interface Decoded {
  /** The content type that replaces the client's, such as
   *  'application/json'. */
  readonly type: string;
  /** JSON text, or the already parsed value. */
  readonly body: unknown;
}

/** Encodes responses in one media type. */
export interface Encoder {
  /** The Accept header to send to the engine instead of the client's. */
  readonly accept: string;
  /** Encodes an object, a list or a Status. Returns undefined to use JSON. */
  answer(body: object): { type: string; bytes: Uint8Array } | undefined;
  /** The content type of a watch response. */
  readonly watchType: string;
  /** Encodes and frames one watch event. The result is cached and shared with
   *  other watches of the same `watchType`. */
  event(event: object): Uint8Array;
}

/** A handler that writes the response itself, with no request timeout. */
export type Route = (response: ServerResponse, sender: Sender) => Promise<void>;

/** The extension hooks. An HTTP error that one throws is sent as a Status. */
export interface ServerHooks {
  /** Decodes a body, or returns undefined to treat it as JSON or YAML. */
  decode?(
    request: IncomingMessage,
    bytes: Buffer,
  ): Decoded | undefined | Promise<Decoded | undefined>;
  /** Picks the response encoder, or returns undefined for JSON. */
  encoder?(
    request: IncomingMessage,
  ): Encoder | undefined | Promise<Encoder | undefined>;
  /** Returns a handler, or undefined to forward the request to the engine. The
   *  server authorizes non-resource paths before it runs the handler. Resource
   *  requests are authorized when the handler calls the engine via `sender`. */
  route?(request: IncomingMessage): Route | undefined;
  /** Takes over the socket of an exec, attach or portforward request with an
   *  Upgrade header. The request is authorized when the hook calls the engine
   *  through `sender`. */
  upgrade?(
    request: IncomingMessage,
    socket: Duplex,
    head: Buffer,
    sender: Sender,
  ): void | Promise<void>;
}

export const PLUGS: ServerHooks = { decode, encoder, route, upgrade };
