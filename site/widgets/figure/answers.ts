// Tells the provider's news from its repetitions. Loops ask the same question
// every few seconds, and a story has one step for as long as the answer stays.
import type { JournalEntry } from '../../../engine/index.ts';

/** Pause after which a question about a silent node begins a new story: the
 *  loop asks every 5 s, so the node was ready meanwhile. */
const PAUSE_MICROS = 30_000_000;

export class Answers {
  readonly #last = new Map<string, readonly [answer: string, at: number]>();
  /** Last call that has failed. */
  #failed: JournalEntry | undefined;

  /** Reads an entry; to be called with each one of a run, in order. */
  isRepeated(entry: JournalEntry): boolean {
    // Loops log each failed call, which has an entry of its own.
    if (entry.kind === 'says') {
      const failed = this.#failed;
      return entry.at === failed?.at && entry.actor === failed.actor;
    }
    if (entry.kind !== 'cloud') return false;
    if (entry.result === 'error') this.#failed = entry;
    const { op, target, result, detail, at } = entry;
    const [question, answer] = [`${op} ${target}`, `${result} ${detail}`];
    const [before, then = 0] = this.#last.get(question) ?? [];
    this.#last.set(question, [answer, at]);
    if (before !== answer) return false;
    if (op === 'instanceExists' || op === 'instanceShutdown') {
      return at - then < PAUSE_MICROS;
    }
    return result === 'error' || op === 'instanceMetadata';
  }
}

export function withoutRepeats(
  entries: readonly JournalEntry[],
): readonly JournalEntry[] {
  const answers = new Answers();
  return entries.filter((entry) => !answers.isRepeated(entry));
}
