// Namespaces that are being deleted. Nothing can be made there any more, so
// whoever tries again and again is told so here, and the server is left alone.
// Upstream: the controllers look for this cause, and do not try again.

import { fieldsOf, groupResource } from '../../engine/entry/client.ts';
import type { ApiRequest, Micros, Outcome } from '../../engine/entry/client.ts';

const CAUSE = 'NamespaceTerminating';
/** Then the server is asked once more, whatever was seen. */
const QUIET: Micros = 30_000_000;
const KNOWN_MAX = 1_000;

interface Refusal {
  readonly outcome: Outcome;
  readonly until: Micros;
}

export class EndingNamespaces {
  readonly #now: () => Micros;
  /** By namespace, then by what was to be made there. */
  readonly #refusals = new Map<string, Map<string, Refusal>>();

  constructor(now: () => Micros) {
    this.#now = now;
  }

  /** What the server would say to this request; undefined if that is not
   *  known. */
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

  /** Something new is there, so the namespace is a new one. */
  added(namespace: string): void {
    this.#refusals.delete(namespace);
  }
}

function nameOf(request: ApiRequest): string {
  const { name } = fieldsOf(fieldsOf(request.body)['metadata']);
  return `${groupResource(request)} ${String(name)}`;
}
