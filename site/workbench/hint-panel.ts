// The panel of hints below an exercise's task. It shows the hints for the first
// failed grading check. If no check has failed, it shows those for the
// exercise's default check (the `witness` field).
import { firstFailed } from '../../grader/verdict/verdict.ts';
import type { Verdict } from '../../grader/verdict/verdict.ts';
import type { Bench } from './context.ts';
import { hintsView } from './hints.ts';
import type { Autosave } from './autosave.ts';

export class HintPanel {
  readonly #bench: Bench;
  readonly #saving: Autosave;
  #failed: string | undefined;

  constructor(bench: Bench, saving: Autosave) {
    this.#bench = bench;
    this.#saving = saving;
  }

  /** Shows the hints for the verdict's first failed check, or else for the
   *  exercise's default check. */
  show(verdict: Verdict | undefined): void {
    this.#failed = verdict && firstFailed(verdict)?.id;
    const check = this.#check;
    const { hints, checks, named } = this.#bench.data;
    const { hints: seen = {} } = this.#saving.work;
    this.#bench.part('.hints-body').innerHTML = hintsView({
      check, named,
      sentence: checks.find(({ id }) => id === check)?.sentence ?? check,
      tiers: hints[check] ?? [],
      seen: seen[check] ?? 0,
      seenAll: Object.values(seen).reduce((sum, tier) => sum + tier, 0),
      hasFailed: this.#failed !== undefined,
    }).text;
    if (this.#failed !== undefined) this.note(0);
  }

  /** Records that the learner opened a hint. `tier` is the hint's position,
   *  starting at 0. */
  note(tier: number): void {
    const check = this.#check;
    const seen = this.#saving.work.hints?.[check] ?? 0;
    if (seen <= tier) void this.#saving.hinted(check, tier + 1);
  }

  get #check(): string {
    return this.#failed ?? this.#bench.data.witness;
  }
}
