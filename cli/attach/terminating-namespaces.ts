// Remembers which creates failed because their namespace is terminating.
// Retries get the same error locally, so they do not flood the API server.
// Upstream: the controllers check for this error cause and do not retry.

import { fieldsOf, groupResource } from '../../engine/entry/api-client.ts';
import type { ApiRequest, Micros, Outcome }
  from '../../engine/entry/api-client.ts';

const CAUSE = 'NamespaceTerminating';
/** How long an error is cached before a retry goes to the server again. */
const QUIET: Micros = 30_000_000;
const KNOWN_MAX = 1_000;

interface Refusal {
  readonly outcome: Outcome;
  readonly until: Micros;
}

export class TerminatingNamespaces {
  readonly #now: () => Micros;
  /** Cached "namespace is terminating" errors, by namespace and then by the
   *  object that could not be created. */
  readonly #refusals = new Map<string, Map<string, Refusal>>();

  constructor(now: () => Micros) {
    this.#now = now;
  }

  /** Returns the cached server error for this request, if there is one. */
  outcomeOf(request: ApiRequest): Outcome | undefined {
    const { verb, namespace = '' } = request;
    const refusal = verb === 'create'
      ? this.#refusals.get(namespace)?.get(nameOf(request)) : undefined;
    const isValid = refusal !== undefined && this.#now() < refusal.until;
    return isValid ? refusal.outcome : undefined;
  }

  answered(request: ApiRequest, outcome: Outcome): void {
    const { verb, namespace = '' } = request;
    if (outcome.ok || verb !== 'create') return;
    const { causes } = fieldsOf(fieldsOf(outcome.error)['details']);
    const isEnding = Array.isArray(causes)
      && causes.some((cause) => fieldsOf(cause)['reason'] === CAUSE);
    if (!isEnding) return;
    const known = this.#refusals.get(namespace) ?? new Map<string, Refusal>();
    if (known.size >= KNOWN_MAX) known.clear();
    this.#refusals.set(namespace, known);
    const until = this.#now() + QUIET;
    known.set(nameOf(request), { outcome, until });
  }

  /** Clears a namespace's cached errors. Call this when a new object appears in
   *  the namespace, because then the namespace must have been recreated. */
  added(namespace: string): void {
    this.#refusals.delete(namespace);
  }
}

function nameOf(request: ApiRequest): string {
  const { name } = fieldsOf(fieldsOf(request.body)['metadata']);
  return `${groupResource(request)} ${String(name)}`;
}
