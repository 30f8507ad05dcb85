// Serves a container's log over HTTP as plain text, with options from the query
// string.
// Upstream: apiserver/pkg/endpoints/handlers/get.go and PodLogOptions. Unlike
// upstream, the `follow` option does not stream. The server waits for the log
// to end and then returns all of it.

import type { Process } from '../../../kernel/process.ts';
import type {
  HttpResponse, LogOptions, LogOutcome, Peer,
} from '../../../machinery/contract/component.ts';
import type { ApiRequest } from '../../../machinery/contract/request.ts';
import { badRequest } from '../refusals.ts';
import type { Registry } from '../verbs/registry.ts';
import { dispatch } from './dispatch.ts';
import type { Url } from './request-info.ts';

const NUMBERS = ['tailLines', 'sinceSeconds', 'limitBytes'] as const;
const FLAGS = ['previous', 'timestamps'] as const;
const TEXTS = ['container', 'sinceTime'] as const;
const HEADERS = { 'Content-Type': 'text/plain' };
const WAIT_MS = 60_000;

export function* answerLog(
  registry: Registry,
  { query }: Url,
  request: ApiRequest,
  peer: Peer,
): Process<HttpResponse> {
  let body = logOptionsOf(query);
  let text = '';
  for (;;) {
    const part = (yield* dispatch(
      registry, { ...request, body }, peer,
    )) as LogOutcome;
    text += part.text;
    if (part.isOver || query.get('follow')?.[0] !== 'true') break;
    body = { ...body, from: part.next, waitMs: WAIT_MS };
  }
  return { code: 200, headers: HEADERS, body: text };
}

export function logOptionsOf(query: Url['query']): LogOptions {
  const options: Record<string, unknown> = {};
  for (const name of TEXTS) {
    const value = query.get(name)?.[0];
    if (value) options[name] = value;
  }
  for (const name of FLAGS) {
    if (query.get(name)?.[0] === 'true') options[name] = true;
  }
  for (const name of NUMBERS) {
    const value = query.get(name)?.[0];
    if (value === undefined) continue;
    if (!/^-?\d+$/.test(value)) {
      throw badRequest(`strconv.ParseInt: parsing ${JSON.stringify(value)}: `
        + 'invalid syntax');
    }
    options[name] = Number(value);
  }
  return options;
}
