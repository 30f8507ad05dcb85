// Records the user-visible state of a cluster over time: the stored objects and
// the running containers. Individual requests are ignored, except for endless
// request loops and clearly invalid writes.

import type { EntryOf, JournalEntry } from '@clusterwright/engine';
import { MOMENT } from './compare.ts';
import { PodGroups } from './pod-groups.ts';
import { textOf } from './normalize-object.ts';

export interface Version {
  /** When the object took on this value, in seconds of simulated time. */
  readonly at: number;
  /** The value as JSON, or '' if the object does not exist. */
  readonly text: string;
}

export interface Outcome {
  /** The versions of each object or process in time order, keyed like 'pods
   *  default/web' or 'process default/web app'. */
  readonly courses: ReadonlyMap<string, readonly Version[]>;
  /** The responses to kubectl's writes, by the second in which they were
   *  sent. */
  readonly answers: ReadonlyMap<number, string>;
  /** When the run ended, in seconds. */
  readonly endedAt: number;
}

/** Resources that hold reports and heartbeats, and are ignored when a learner's
 *  run is compared with the solution's. The graded component's Events are
 *  recorded separately, because users do read those. */
const UNSEEN = new Set([
  'events', 'events.events.k8s.io', 'leases.coordination.k8s.io',
  'endpointslices.discovery.k8s.io',
]);
const WRITES = new Set(['create', 'update', 'patch', 'delete']);

/** API error reasons that always indicate a bug in the graded component,
 *  because a race cannot cause them. Conflict and Invalid are not listed,
 *  because an object that was recreated with a new UID can cause them. */
const MISTAKES = new Set(['AlreadyExists', 'BadRequest', 'Forbidden',
  'MethodNotAllowed', 'UnsupportedMediaType']);
/** The most requests that an idle component may send in a run's last minute. */
const REQUESTS_MAX = 600;

/** Builds a run's outcome from the simulation's event log. `endedAt` is in
 *  seconds, and `actor` is the name of the component being graded. */
export function outcomeOf(
  entries: Iterable<JournalEntry>, endedAt: number, actor?: string,
): Outcome {
  let requests = 0;
  const courses = new Histories(actor);
  const answers = new Map<number, string>();
  for (const entry of entries) {
    if (entry.kind === 'stored' && UNSEEN.has(entry.resource)) {
      if (entry.by === actor) courses.noteEvent(entry);
    } else if (entry.kind === 'stored') courses.noteObject(entry);
    else if (entry.kind === 'process') courses.noteProcess(entry);
    else if (entry.kind === 'request' && entry.actor === actor) {
      if (entry.sentAt / 1e6 > endedAt - 60) requests += 1;
      courses.noteRefusal(entry);
    } else if (entry.kind === 'request' && entry.actor === 'kubectl'
      && WRITES.has(entry.request.verb)) {
      const second = Math.floor(entry.sentAt / 1e6);
      const answer = `${entry.request.verb} ${entry.code}`;
      const before = answers.get(second);
      answers.set(second, before === undefined ? answer
        : `${before}, ${answer}`);
    }
  }
  if (requests > REQUESTS_MAX) courses.noteRestless(endedAt);
  return { courses: courses.all, answers, endedAt };
}

/** Returns the times, in seconds, at which kubectl got different responses in
 *  the runs `a` and `b`. */
export function otherAnswers(a: Outcome, b: Outcome): readonly number[] {
  const seconds = new Set([...a.answers.keys(), ...b.answers.keys()]);
  return [...seconds].sort((x, y) => x - y)
    .filter((second) => a.answers.get(second) !== b.answers.get(second));
}

type Regarded = Partial<Record<'kind' | 'namespace' | 'name', string>>;
/** The fields of an Event in either the core or the events.k8s.io API group. */
interface EventFields {
  readonly reason?: string;
  readonly involvedObject?: Regarded;
  readonly regarding?: Regarded;
}

class Histories {
  readonly all = new Map<string, Version[]>();
  readonly #running = new Map<string, number>();
  /** Each object's creation time, in microseconds. */
  readonly #madeAt = new Map<string, number>();
  readonly #crews: PodGroups;

  constructor(actor: string | undefined) {
    this.#crews = new PodGroups(actor);
  }

  noteObject(entry: EntryOf<'stored'>): void {
    const { resource, key, before, after, at } = entry;
    const crew = this.#crews.note(entry);
    if (crew !== undefined) {
      this.#note(crew.name, at, crew.text);
      if (before === undefined) {
        this.#note(`first state of ${crew.name}`, at, crew.first);
      }
      return;
    }
    const name = `${resource} ${key}`;
    const age = at - (this.#madeAt.get(name) ?? -Infinity);
    if (after === undefined && age > MOMENT * 1e6) {
      // Record a deleted object's last state. The learner's code and the
      // solution may both delete it, but leave it in different states before
      // that.
      const last = this.all.get(name)?.at(-1)?.text ?? '';
      this.#note(`last state of ${name}`, at, last);
    }
    this.#note(name, at, after === undefined ? '' : textOf(after));
    if (before === undefined && after !== undefined) {
      this.#madeAt.set(name, at);
      // Record a new object's initial state for comparison too. A wrong value
      // can mislead other components even if it is soon overwritten.
      this.#note(`first state of ${name}`, at, textOf(after));
    }
  }

  noteProcess(
    { pod, container, what, exitCode, at }: EntryOf<'process'>,
  ): void {
    if (what === 'signalled' || this.#crews.has(pod)) return;
    const name = `process ${pod} ${container}`;
    const count = (this.#running.get(name) ?? 0)
      + (what === 'started' ? 1 : -1);
    this.#running.set(name, count);
    this.#note(name, at, JSON.stringify(count > 0 ? `${count} running`
      : `ended with ${exitCode}`));
  }

  noteEvent({ after, at }: EntryOf<'stored'>): void {
    const { reason, involvedObject, regarding } = (after ?? {}) as EventFields;
    const { kind = '', namespace = '', name = '' }
      = involvedObject ?? regarding ?? {};
    const isOfCrew = this.#crews.has(`${namespace}/${name}`);
    if (reason === undefined || isOfCrew) return;
    this.#note(`event ${kind} ${namespace}/${name} ${reason}`, at,
      JSON.stringify('told'));
  }

  noteRefusal({ request, reason = '', key, at }: EntryOf<'request'>): void {
    const { verb, resource } = request;
    if (!WRITES.has(verb) || !MISTAKES.has(reason)) return;
    this.#note(`refusal ${resource} ${key}`, at,
      JSON.stringify(`${verb}: ${reason}`));
  }

  noteRestless(seconds: number): void {
    this.#note('requests', seconds * 1e6, JSON.stringify('without end'));
  }

  #note(name: string, micros: number, text: string): void {
    const versions = this.all.get(name);
    const version = { at: micros / 1e6, text };
    if (versions === undefined) this.all.set(name, [version]);
    else if (versions.at(-1)!.text !== text) versions.push(version);
  }
}
