// What a journal says of a moment: who was where, and what had happened. It
// goes on from the moment asked for last, and begins anew for an earlier one.
import { StoredState } from '../../engine/index.ts';
import type { Cluster, JournalEntry } from '../../engine/index.ts';
import { censusOf, toldOf } from '../../grader/scenario/index.ts';
import type { Census } from '../../grader/scenario/index.ts';
import { countUntil } from '../board/reel.ts';
import { Answers } from '../widgets/figure/answers.ts';
import type { FigureData } from '../widgets/figure/figure.ts';
import { LiveFigure } from '../widgets/figure/live.ts';
import type { LiveOptions } from '../widgets/figure/live.ts';
import { RequestLog } from '../widgets/requests/request-log.ts';
import type { Followed, Wanted } from '../widgets/requests/request-log.ts';
import type { Told } from './told.ts';

type Seen = Pick<Cluster, 'journal' | 'bootEnd'>;

export class Sight {
  readonly #cluster: Seen;
  readonly #journal: Cluster['journal'];
  /** Stored objects at the last moment asked for. */
  state = new StoredState();
  #figure: LiveFigure;
  readonly #live: LiveOptions;
  /** The first entry that has not happened yet. */
  #next = 0;
  /** All lines of the story, also those after the moment shown. */
  readonly told: Told[] = [];
  /** The first entry that is not told yet. */
  #heard = 0;
  /** Answers of the provider that the figure and the lines have read. */
  #drawnAnswers = new Answers();
  readonly #toldAnswers = new Answers();
  /** Reads the journal only when somebody asks about a request. */
  readonly #requests = new RequestLog();

  constructor(cluster: Seen, live: LiveOptions) {
    this.#cluster = cluster;
    this.#live = live;
    this.#figure = new LiveFigure(live);
    this.#journal = cluster.journal;
  }

  /** Says whether the store holds something else than at the moment before. */
  goTo(at: number): boolean {
    const journal = this.#journal;
    const last = this.#next === 0 ? undefined : journal.entry(this.#next - 1);
    let hasChanged = false;
    if (last !== undefined && last.at > at * 1_000) {
      this.state = new StoredState();
      this.#figure = new LiveFigure(this.#live);
      this.#drawnAnswers = new Answers();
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

  /** Whether a picture made now would show something that the last did not. */
  get hasNews(): boolean {
    return this.#figure.hasNews;
  }

  /** Gives the figure of the moment asked for last. */
  figure(): FigureData {
    return this.#figure.data();
  }

  /** Tells the way of a request that has ended by `at`. */
  follow(wanted: Wanted, at: number): Followed | undefined {
    this.#requests.read(this.#journal.entries(this.#requests.length));
    return this.#requests.follow(wanted, (each) => each.at <= at * 1_000);
  }

  /** Reads what has been added to the journal. */
  hear(): void {
    for (const entry of this.#journal.entries(this.#heard)) {
      const text = this.#lineOf(entry, this.#toldAnswers);
      if (text !== undefined) this.told.push({ at: entry.at / 1_000, text });
    }
    this.#heard = this.#journal.length;
  }

  /** The next whole millisecond by which a line was told, of those heard. */
  momentAfter(at: number): number | undefined {
    const next = this.told[this.#countUntil(at)];
    return next && Math.ceil(next.at);
  }

  /** The last such moment before this one; 0 if there is none. */
  momentBefore(at: number): number {
    const last = this.told[this.#countUntil(at - 1) - 1];
    return last === undefined ? 0 : Math.ceil(last.at);
  }

  /** Gives an entry's line, if it is a step of the story. */
  #lineOf(entry: JournalEntry, answers: Answers): string | undefined {
    return answers.isRepeated(entry) || entry.index < this.#cluster.bootEnd
      ? undefined : toldOf(entry);
  }

  /** Number of lines up to this moment. */
  #countUntil(at: number): number {
    return countUntil(this.told.length, (index) => this.told[index]!.at > at);
  }
}
