// Serves /openapi/v2 and the documents under /openapi/v3. They are built from
// the engine's current state, so a new CRD appears immediately.
// Upstream: kube-openapi/pkg/handler and handler3.

import { createHash } from 'node:crypto';
import type { ServerResponse } from 'node:http';
import type { HttpResponse } from '../../../../engine/entry/served-cluster.ts';
import type { Sender } from '../../access/authenticated-client.ts';
import { headersOf, writeAnswer } from '../../http/write-response.ts';
import { JSON_TYPE } from '../../http-errors.ts';
import { encodeSwagger } from './gnostic.ts';
import type { Document } from './schema.ts';
import { version2 } from './version-2.ts';
import { version3 } from './version-3.ts';
import type { ResourceList } from './version-3.ts';

const ROOT = '/openapi/v3';
/** The media type of OpenAPI v2 as protobuf. Clients ask for it with an @
 *  before `v1.0`, but cannot parse that spelling in a response. */
const GNOSTIC = 'application/com.github.proto-openapi.spec.v2.v1.0+protobuf';

/** The engine's OpenAPI and discovery responses for one group version. */
type Source = readonly [Document, ResourceList];

/** A cache of encoded documents by ETag, oldest first. */
const made = new Map<string, Uint8Array>();
const MADE_MAX = 32;

export async function answerOpenApi(
  path: string,
  response: ServerResponse,
  sender: Sender,
): Promise<void> {
  const get = (what: string): Promise<HttpResponse> =>
    sender.http({ method: 'GET', path: what });
  const isOne = path.startsWith(ROOT);
  const index = await get(ROOT);
  if (index.code !== 200) return writeAnswer(response, index);
  const names = isOne ? [path.slice(ROOT.length + 1)]
    : Object.keys((index.body as Pick<Document, 'paths'>).paths);
  const answers = await Promise.all(names.map((name) =>
    Promise.all([get(`${ROOT}/${name}`), get(`/${name}`)])));
  const failed = answers.flat().find(({ code }) => code !== 200);
  // A 404 means that a group's last CRD was just deleted. The v2 document then
  // simply omits the group.
  if (failed && (isOne || failed.code !== 404)) {
    return writeAnswer(response, failed);
  }
  const sources = answers
    .filter((both) => both.every(({ code }) => code === 200))
    .map(([given, list]) => [given.body, list.body] as Source);
  const { accept = '', 'if-none-match': known } = response.req.headers;
  const type = !isOne && accept.includes('proto-openapi.spec.v2')
    ? GNOSTIC : JSON_TYPE;
  const ETag = `"${createHash('sha256')
    .update(JSON.stringify([path, type, sources])).digest('hex')}"`;
  const headers = headersOf({ 'Content-Type': type, ETag, Vary: 'Accept' });
  if (known === ETag) return void response.writeHead(304, headers).end();
  const bytes = made.get(ETag) ?? bytesOf(sources, isOne, type);
  made.set(ETag, bytes);
  if (made.size > MADE_MAX) made.delete(made.keys().next().value!);
  response.writeHead(200, { ...headers, 'Content-Length': bytes.length })
    .end(bytes);
}

function bytesOf(
  sources: readonly Source[],
  isOne: boolean,
  type: string,
): Uint8Array {
  const documents = sources.map((source) => version3(...source));
  if (type === GNOSTIC) return encodeSwagger(version2(documents));
  const document = isOne ? documents[0] : version2(documents);
  return Buffer.from(JSON.stringify(document));
}
