// YAML support for the HTTP endpoint. Request bodies are converted from YAML to
// JSON, and responses to YAML for clients that prefer it.
// Upstream: the YAML serializer of apimachinery/pkg/runtime/serializer/json,
// which converts in the same way. In this simulator, invalid YAML is reported
// with kubectl's error messages.

import type { Process } from '../../../kernel/process.ts';
import { badRequest, isApiError } from '../../../machinery/api/errors.ts';
import type { HttpRequest, HttpResponse }
  from '../../../machinery/contract/component.ts';
import { answerHttp, failure } from './http.ts';
import { headerOf, JSON_TYPE, viewOf } from './media.ts';
import { parseUrl, requestInfo } from './request-info.ts';

/** The YAML parser and serializer, which the API server shares with kubectl. */
export interface Yaml {
  readonly read: (text: string) => {
    readonly values: readonly unknown[];
    readonly problem?: string;
  };
  readonly write: (value: unknown) => string;
}

const YAML_TYPE = 'application/yaml';
const APPLY_TYPE = 'application/apply-patch+yaml';

/** Creates an HTTP handler that accepts and returns YAML as well as JSON. */
export function httpDoorWith({ read, write }: Yaml): typeof answerHttp {
  function* prepared(
    ...[registry, request, peer, letIn]: Parameters<typeof answerHttp>
  ): Process<HttpResponse> {
    try {
      // Parsing is expensive, so authentication and authorization come first.
      const asker = letIn === undefined ? peer : yield* letIn;
      if (asksToContinue(request)) return { code: 100, headers: {}, body: '' };
      return yield* answerHttp(registry, withJson(request, read), asker);
    } catch (error) {
      if (!isApiError(error)) throw error;
      return failure(error);
    }
  }
  return function* (registry, request, peer, letIn) {
    const accept = acceptForYaml(request);
    const asked = accept === undefined ? request
      : withHeader(request, 'accept', accept);
    const answer = yield* prepared(registry, asked, peer, letIn);
    const { headers, body } = answer;
    if (accept === undefined || typeof body === 'string') return answer;
    const type = headers['Content-Type']?.replace(JSON_TYPE, YAML_TYPE);
    return {
      ...answer, body: `${write(body)}\n`,
      headers: { ...headers, 'Content-Type': type ?? YAML_TYPE },
    };
  };
}

/** Whether the client sent `Expect: 100-continue` and is waiting for permission
 *  to send the body. */
function asksToContinue(request: HttpRequest): boolean {
  return request.body === undefined
    && headerOf(request, 'expect') === '100-continue';
}

/** Converts a YAML request body to JSON. Throws BadRequest if it does not
 *  parse. */
function withJson(request: HttpRequest, read: Yaml['read']): HttpRequest {
  const [type] = headerOf(request, 'content-type').split(';');
  if (type !== YAML_TYPE && type !== APPLY_TYPE) return request;
  const typed = type === YAML_TYPE
    ? withHeader(request, 'content-type', JSON_TYPE) : request;
  const { body } = request;
  // Clients may send an apply patch as JSON even though its content type says
  // YAML. Pass such a body on unchanged, because the handler also inspects the
  // raw JSON text.
  if (typeof body !== 'string' || body.trim() === '' || isJson(body)) {
    return typed;
  }
  const { values: [value = null], problem } = read(body);
  if (problem === undefined) return { ...typed, body: JSON.stringify(value) };
  throw badRequest(`error decoding YAML: ${problem}`);
}

/** Distinguishes JSON from YAML that only looks like it, such as `{"kind":
 *  Pod}`. */
function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/** If the client's first choice is YAML, returns the equivalent Accept header
 *  for JSON. Watches are never served as YAML. */
function acceptForYaml(request: HttpRequest): string | undefined {
  const accept = headerOf(request, 'accept');
  if (!accept.includes(YAML_TYPE) || !request.path.startsWith('/api')) {
    return undefined;
  }
  const { verb } = requestInfo(request.method, parseUrl(request.path)) ?? {};
  const asJson = (range: string): string =>
    range.trim().replace(YAML_TYPE, JSON_TYPE);
  const first = accept.split(',').find((range) => viewOf(asJson(range)));
  return verb !== 'watch' && first?.includes(YAML_TYPE) ? asJson(first)
    : undefined;
}

function withHeader(
  request: HttpRequest, name: string, value: string,
): HttpRequest {
  const others = Object.entries(request.headers ?? {})
    .filter(([each]) => each.toLowerCase() !== name);
  const headers = Object.fromEntries([...others, [name, value]]);
  return { ...request, headers };
}
