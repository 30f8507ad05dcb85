// Serves a stranger's request over HTTP, and notes each guard that it passes.
// Upstream: apiserver/pkg/authentication/request/anonymous. Same: a request
// without credentials is that of system:anonymous. Different: the notes.

import type { Process } from '../../../kernel/process.ts';
import type { HttpRequest, HttpResponse, Peer }
  from '../../../machinery/contract/component.ts';
import type { Followed, Passage } from '../verbs/guards.ts';
import type { Asker, Registry } from '../verbs/registry.ts';
import { letIn } from './access.ts';
import { ANONYMOUS, credentialsOf, userNamed } from './users.ts';

/** `answer` is the HTTP door, which first waits for the asker to be let in. */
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
