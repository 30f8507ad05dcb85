// Simulates the candidate's environment in a script: the API server with its
// one Lease, the rival candidate, the network and the wall clocks. The test
// driver and the reference model each have their own instance. The simulation
// is deterministic, so both give the same responses to the same requests.

import { formatTime, keyParts } from '#engine';
import type { coordinationv1, Millis } from '#engine';
import type { Lease } from '../contract.ts';
import { identityIn, keyIn, RIVAL } from '../inputs.ts';
import type { Edit, RequestFault, Script, ScriptEvent, Target }
  from '../inputs.ts';

export type Spec = coordinationv1.LeaseSpec;

/** The Lease spec fields that leader election writes. A change to any of them
 *  shows that the holder is alive. */
export const FIELDS = [
  'holderIdentity', 'leaseDurationSeconds', 'acquireTime', 'renewTime',
  'leaseTransitions',
] as const;

/** A compact form of a request. A write is recorded as a diff against the Lease
 *  that the write is based on. */
export interface Request {
  readonly verb: 'get' | 'create' | 'update';
  /** The request's timeout, omitted if it is the expected 5 s. */
  readonly ms?: Millis;
  /** The resourceVersion that a write carries. */
  readonly on?: string;
  /** The Lease spec values that the write changed, keyed by their index in
   *  `FIELDS`. Null removes a field. */
  readonly set?: Readonly<Record<number, unknown>>;
  /** Describes anything unexpected in the request: a change to a field outside
   *  `FIELDS`, or a wrong key. */
  readonly odd?: string;
}

export interface Answer {
  /** When the response arrives. If the candidate's process is paused then, it
   *  receives the response on resuming. */
  readonly at: Millis;
  readonly lease?: Lease;
  readonly reason?: string;
}

export const TIMEOUT_MS = 5_000;
const SLOW_MS = 3_000;
const RENEWS_MS = 2_000;
/** How long the scripted rival candidate keeps renewing after it takes the
 *  Lease. */
const RIVAL_LEADS_MS = 6_000;
/** The wall-clock time at which every script starts: 2026-12-01T08:00:00Z. */
const EPOCH_MS = 1_796_112_000_000;

export class Server {
  readonly #script: Script;
  readonly #versions = new Map<string, Lease>();
  readonly #spent = new Set<ScriptEvent>();
  readonly #freezes: (readonly [from: Millis, to: Millis])[] = [];
  #lease: Lease | undefined;
  #aliveUntil: Millis;
  #renewsAt: Millis = 700;

  constructor(script: Script) {
    this.#script = script;
    this.#aliveUntil = script.aliveUntil;
    for (const each of script.events) {
      if (each.is !== 'freeze' || each.of !== undefined) continue;
      this.#freezes.push([each.at, each.at + each.ms]);
    }
    const spec = this.#firstSpec();
    if (spec === undefined) return;
    const { metadata, ...blank } = this.blank;
    this.#store({
      ...blank, metadata: { ...metadata, annotations: { owner: 'harbour' } },
      spec: script.first === 'blank' ? spec
        : { ...spec, strategy: 'OldestEmulationVersion' },
    });
  }

  /** An empty Lease. Writes are recorded as diffs, and a create is recorded as
   *  a diff against this one. */
  get blank(): Lease {
    return {
      apiVersion: 'coordination.k8s.io/v1', kind: 'Lease',
      metadata: keyParts(keyIn(this.#script)), spec: {},
    } as Lease;
  }

  /** Returns the Lease that a write modifies: the version with the request's
   *  resourceVersion, or an empty Lease for a create. */
  basisOf({ verb, on = '' }: Request): Lease | undefined {
    return verb === 'create' ? this.blank : this.#versions.get(on);
  }

  /** Returns the wall-clock time on the candidate's machine, or on the
   *  rival's. */
  dateAt(at: Millis, isOwn = true): string {
    let wall = EPOCH_MS + at;
    for (const each of this.#script.events) {
      if (each.is !== 'skew' || each.isOwn !== isOwn) continue;
      if (each.at <= Math.max(at, 0)) wall += each.by;
    }
    const ms = wall % 1_000;
    return `${formatTime(wall - ms).slice(0, -1)}.${
      String(ms).padStart(3, '0')}000Z`;
  }

  /** Returns the first time from `at` on at which the candidate's process is
   *  running. Test scripts can pause (freeze) it. */
  thawed(at: Millis): Millis {
    const span = this.#freezes.find(([from, to]) => from < at && at < to);
    return span === undefined ? at : this.thawed(span[1]);
  }

  /** Handles a request at the instant at which it is sent. */
  serve(at: Millis, request: Request): Answer {
    this.#catchUp(at);
    const mishap =
      this.#injectFaults(at, request.verb === 'get' ? 'read' : 'write');
    const { ms = TIMEOUT_MS } = request;
    const timeout = { at: at + ms, reason: 'Timeout' };
    if (mishap === 'lost') return timeout;
    if (mishap === 'overtaken') this.#edit('takes', at);
    const isDone = mishap === undefined || mishap === 'unanswered'
      || mishap === 'slow' || mishap === 'overtaken';
    const answer = isDone ? this.#do(request) : { reason: mishap };
    const takes = this.#script.latency + (mishap === 'slow' ? SLOW_MS : 0);
    return mishap === 'unanswered' || takes > ms ? timeout
      : { ...answer, at: at + takes };
  }

  #do(request: Request): Omit<Answer, 'at'> {
    const lease = this.#lease;
    if (request.verb === 'get') {
      return lease === undefined ? { reason: 'NotFound' } : { lease };
    }
    const basis = this.basisOf(request);
    if (request.verb === 'create') {
      if (lease !== undefined) return { reason: 'AlreadyExists' };
    } else if (basis === undefined) return { reason: 'Invalid' };
    else if (basis !== lease) return { reason: 'Conflict' };
    return { lease: this.#store({ ...basis!, spec: specOf(basis!, request) }) };
  }

  /** Starts any process freezes that this request triggers, and returns the
   *  fault that affects the request, if any. */
  #injectFaults(at: Millis, target: Target): RequestFault | undefined {
    let found: RequestFault | undefined;
    for (const each of this.#script.events) {
      if (each.is !== 'mishap' && each.is !== 'freeze') continue;
      if (each.at > at || this.#spent.has(each)) continue;
      if (each.of !== target && each.of !== 'request') continue;
      if (each.is === 'freeze') this.#freezes.push([at, at + each.ms]);
      else if (at < (each.until ?? Infinity)) found ??= each.mishap;
      if (!('until' in each)) this.#spent.add(each);
    }
    return found;
  }

  #catchUp(now: Millis): void {
    for (const each of this.#script.events) {
      if (each.is !== 'edit' || each.at > now) continue;
      if (this.#spent.has(each)) continue;
      this.#spent.add(each);
      this.#renewUntil(each.at);
      this.#edit(each.edit, each.at);
    }
    this.#renewUntil(now);
  }

  #renewUntil(now: Millis): void {
    for (; this.#renewsAt <= now; this.#renewsAt += RENEWS_MS) {
      const at = this.#renewsAt;
      if (at <= this.#aliveUntil) this.#edit('renews', at);
    }
  }

  #edit(edit: Edit, at: Millis): void {
    const lease = this.#lease ?? (edit === 'takes' ? this.blank : undefined);
    if (lease === undefined) return;
    const { metadata, spec } = lease;
    if (edit === 'renews' && spec.holderIdentity !== RIVAL) return;
    if (edit === 'takes') {
      this.#aliveUntil = Math.max(this.#aliveUntil, at + RIVAL_LEADS_MS);
    }
    if (edit === 'deletes') this.#lease = undefined;
    else if (edit === 'labels') {
      const labels = { seen: String(at) };
      this.#store({ ...lease, metadata: { ...metadata, labels } });
    } else {
      const change = changesTo(spec, this.dateAt(at, false))[edit];
      this.#store({ ...lease, spec: { ...spec, ...change } });
    }
  }

  #store(lease: Lease): Lease {
    const resourceVersion = String(this.#versions.size + 7);
    const metadata = { ...lease.metadata, uid: 'helm-1', resourceVersion };
    this.#versions.set(resourceVersion, this.#lease = { ...lease, metadata });
    return this.#lease;
  }

  #firstSpec(): Spec | undefined {
    const { first, aliveUntil } = this.#script;
    if (first === 'none') return undefined;
    if (first === 'blank') return {};
    const isRivals = typeof first === 'number';
    return {
      ...first !== 'nameless' && {
        holderIdentity: isRivals ? RIVAL
          : first === 'own' ? identityIn(this.#script) : '',
      },
      leaseDurationSeconds: isRivals ? first : 20,
      acquireTime: this.dateAt(-90_000, false),
      renewTime: this.dateAt(aliveUntil === 0 ? -500 : -1_300, false),
      leaseTransitions: this.#script.seed % 4,
    };
  }
}

function changesTo({ leaseTransitions = 0 }: Spec, date: string) {
  const recounts = { leaseTransitions: leaseTransitions + 1 };
  return {
    renews: { renewTime: date },
    takes: {
      holderIdentity: RIVAL, leaseDurationSeconds: 15, acquireTime: date,
      renewTime: date, ...recounts,
    },
    releases: { holderIdentity: '' },
    renames: { holderIdentity: 'cleo' },
    recounts,
    reacquires: { acquireTime: date },
    lengthens: { leaseDurationSeconds: 20 },
    shortens: { leaseDurationSeconds: 5 },
  } satisfies Record<string, Spec>;
}

/** Returns the spec that results from applying a write to `basis`. */
export function specOf(basis: Lease, { set = {} }: Request): Spec {
  const spec: Record<string, unknown> = { ...basis.spec };
  for (const [i, field] of FIELDS.entries()) {
    if (set[i] === null) delete spec[field];
    else if (set[i] !== undefined) spec[field] = set[i];
  }
  return spec;
}
