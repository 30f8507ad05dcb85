// Reconstructs the cluster's state, diagram and event log at a given time from
// the journal (the simulation's record of all events). Moving forward reads
// only the new entries. Moving back rereads the journal from the start.
import { StoredState } from '../../engine/index.ts';
import type { Cluster, JournalEntry } from '../../engine/index.ts';
import { censusOf, toldOf } from '../../grader/scenario/index.ts';
import type { Census } from '../../grader/scenario/index.ts';
import { countUntil } from '../run-history/reader.ts';
import { RepeatFilter } from '../widgets/figure/repeated-cloud-calls.ts';
import type { FigureData } from '../widgets/figure/figure-data.ts';
import { LiveFigure } from '../widgets/figure/live-figure.ts';
import type { LiveOptions } from '../widgets/figure/live-figure.ts';
import { RequestLog } from '../widgets/request-tracing/request-log.ts';
import type { TracedRequest, RequestQuery }
  from '../widgets/request-tracing/request-log.ts';
import type { LogLine } from './event-log.ts';

type Seen = Pick<Cluster, 'journal' | 'bootEnd'>;

export class JournalView {
  readonly #cluster: Seen;
  readonly #journal: Cluster['journal'];
  /** The API objects at the time last passed to goTo(). */
  state = new StoredState();
  #figure: LiveFigure;
  readonly #live: LiveOptions;
  /** The index of the first simulation event after the displayed time. */
  #next = 0;
  /** All event log lines, including those after the displayed time. */
  readonly told: LogLine[] = [];
  /** The index of the first simulation event not yet added to the page's event
   *  log. */
  #heard = 0;
  /** Filters that skip repeated responses from the cloud provider. The diagram
   *  and the event log each have their own filter. */
  #drawnAnswers = new RepeatFilter();
  readonly #toldAnswers = new RepeatFilter();
  /** The log of requests. It is built from the simulation's events only when
   *  the user traces a request. */
  readonly #requests = new RequestLog();

  constructor(cluster: Seen, live: LiveOptions) {
    this.#cluster = cluster;
    this.#live = live;
    this.#figure = new LiveFigure(live);
    this.#journal = cluster.journal;
  }

  /** Reconstructs the cluster's state as of the simulated time `at`. Returns
   *  true if the API objects may have changed. */
  goTo(at: number): boolean {
    const journal = this.#journal;
    const last = this.#next === 0 ? undefined : journal.entry(this.#next - 1);
    let hasChanged = false;
    if (last !== undefined && last.at > at * 1_000) {
      this.state = new StoredState();
      this.#figure = new LiveFigure(this.#live);
      this.#drawnAnswers = new RepeatFilter();
      this.#next = 0;
      hasChanged = true;
    }
    for (; this.#next < journal.length; this.#next += 1) {
      const entry = journal.entry(this.#next)!;
      if (entry.at > at * 1_000) break;
      this.#figure.note(
        entry, this.#lineOf(entry, this.#drawnAnswers) !== undefined);
      if (entry.kind !== 'stored') continue;
      this.state.note(entry);
      hasChanged = true;
    }
    return hasChanged;
  }

  census(): Census {
    return censusOf(this.state);
  }

  /** True if the diagram has changed since it was last computed. */
  get hasNews(): boolean {
    return this.#figure.hasNews;
  }

  /** Returns the diagram for the time last passed to goTo(). */
  figure(): FigureData {
    return this.#figure.data();
  }

  /** Traces the route of a request that had finished by `at`. */
  follow(wanted: RequestQuery, at: number): TracedRequest | undefined {
    this.#requests.read(this.#journal.entries(this.#requests.length));
    return this.#requests.follow(wanted, (each) => each.at <= at * 1_000);
  }

  /** Adds lines to the page's event log for any new simulation events. */
  hear(): void {
    for (const entry of this.#journal.entries(this.#heard)) {
      const text = this.#lineOf(entry, this.#toldAnswers);
      if (text !== undefined) this.told.push({ at: entry.at / 1_000, text });
    }
    this.#heard = this.#journal.length;
  }

  /** Returns the time of the next known log line after `at`, rounded up to a
   *  whole millisecond. */
  momentAfter(at: number): number | undefined {
    const next = this.told[this.#countUntil(at)];
    return next && Math.ceil(next.at);
  }

  /** Returns the time of the last log line before `at`, or 0 if there is
   *  none. */
  momentBefore(at: number): number {
    const last = this.told[this.#countUntil(at - 1) - 1];
    return last === undefined ? 0 : Math.ceil(last.at);
  }

  /** Returns the log line for a simulation event, or undefined if the page's
   *  log omits that event. */
  #lineOf(entry: JournalEntry, answers: RepeatFilter): string | undefined {
    return answers.isRepeated(entry) || entry.index < this.#cluster.bootEnd
      ? undefined : toldOf(entry);
  }

  /** Counts the event log lines up to `at`. */
  #countUntil(at: number): number {
    return countUntil(this.told.length, (index) => this.told[index]!.at > at);
  }
}
