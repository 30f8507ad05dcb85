// Serves an outside client's HTTP request and records each stage of the request
// pipeline that it passes.
// Upstream: apiserver/pkg/authentication/request/anonymous. As upstream, a
// request without credentials runs as system:anonymous. Upstream does not
// record the stages.

import type { Process } from '../../../kernel/process.ts';
import type { HttpRequest, HttpResponse, Peer }
  from '../../../machinery/contract/component.ts';
import type { Followed, Passage } from '../verbs/pipeline-stages.ts';
import type { Asker, Registry } from '../verbs/registry.ts';
import { letIn } from './auth-filters.ts';
import { ANONYMOUS, credentialsOf, userNamed } from './users.ts';

/** Serves a request and returns the response with the stages it passed.
 *  `answer` is the HTTP handler, which first runs the access checks it is
 *  given. */
export function* follow(
  registry: Registry,
  request: HttpRequest,
  peer: Peer,
  answer: (asker: Process<Asker>) => Process<HttpResponse>,
): Process<Followed> {
  const passages: Passage[] = [];
  const passes = (passage: Passage): void => { passages.push(passage); };
  const message = { http: request };
  const response = yield* answer(letIn(
    registry, message, { ...peer, passes }, credentialsOf(message) ?? {},
    userNamed({ user: ANONYMOUS }),
  ));
  return { passages, response };
}
