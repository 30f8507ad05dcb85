// Serves an HTTP request from outside the cluster, and records which stages of
// the request pipeline (authentication, admission and so on) the request
// passes.
// Upstream: apiserver/pkg/authentication/request/anonymous. As in upstream, a
// request without credentials runs as system:anonymous. Upstream does not
// record the stages.

import type { Process } from '../../../kernel/process.ts';
import type { HttpRequest, HttpResponse, Peer }
  from '../../../machinery/contract/component.ts';
import type { Followed, Passage } from '../verbs/pipeline-stages.ts';
import type { Asker, Registry } from '../verbs/registry.ts';
import { letIn } from './auth-filters.ts';
import { ANONYMOUS, credentialsOf, userNamed } from './users.ts';

/** Serves a request. Returns the response and the pipeline stages that the
 *  request passed. `answer` is the HTTP handler. It receives the access checks
 *  and must run them first. */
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
