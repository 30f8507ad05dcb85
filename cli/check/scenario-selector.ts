// Selects a few generated scenarios that together catch as many wrong answers
// as possible without failing any correct answer.

import type { World } from '@clusterwright/grader';
import type { SolutionComparer } from './solution-comparer.ts';
import { secondsOf, smallerWorld } from './shrink-scenario.ts';
import type { Answer, Answers } from './wrong-answers.ts';
import type { Divergence } from '../../grader/outcomes/index.ts';

export interface SelectedScenario {
  readonly world: World;
  /** The wrong answers that this scenario catches. Only includes answers that
   *  still needed a scenario when this one was selected. */
  readonly tells: readonly string[];
}

const WORLDS_MAX = 15;
/** The limit on the selected scenarios' total simulated time, since grading
 *  runs every one of them. */
const SECONDS_MAX = 900;
const WORLDS_MIN = 10;
/** The total CPU time (ms) after which a wrong answer is no longer used to
 *  select scenarios. One that sends requests endlessly takes seconds per
 *  run. */
const WORK_MAX = 5_000;
/** When a scenario is shrunk, it must keep catching up to this many of the
 *  wrong answers that it caught before. Later scenarios may catch the rest. */
const HELD_MAX = 3;

export class ScenarioSelector {
  readonly chosen: SelectedScenario[] = [];
  /** Correct answers whose outcome differs from the solution's, by name. Either
   *  the answer or the solution has a bug. */
  readonly misjudged = new Map<string, Divergence>();
  readonly #beside: SolutionComparer;
  readonly #answers: Answers;
  readonly #told = new Map<string, number>();
  readonly #worked = new Map<string, number>();

  constructor(beside: SolutionComparer, answers: Answers) {
    this.#beside = beside;
    this.#answers = answers;
  }

  get isFull(): boolean {
    return this.chosen.length === WORLDS_MAX || this.#room < 10
      || this.#sought.length === 0;
  }

  get untold(): readonly string[] {
    return this.#answers.wrong.map(({ name }) => name)
      .filter((name) => !this.#told.has(name));
  }

  /** Adds a scenario that is already in the exercise's worlds.yaml. Such a
   *  scenario is always kept. */
  async begin(world: World): Promise<void> {
    this.#keep(world, await this.#tells(world, this.#sought));
  }

  /** Shrinks and keeps the scenario if it catches a wrong answer that no
   *  selected scenario catches. While few scenarios are selected, it is also
   *  enough to catch two answers that are each caught only once so far. */
  async look(world: World): Promise<void> {
    const found = await this.#tells(world, this.#sought);
    if (!this.#isWorth(found)) return;
    if (!await this.#isFair(world)) return;
    const held = [...found].sort((a, b) => this.#worth(b) - this.#worth(a)
      || this.#workOf(a) - this.#workOf(b)).slice(0, HELD_MAX);
    const smaller = await smallerWorld(world, async (next) => {
      for (const { component } of held) {
        if (!await this.#beside.mayDiffer(component, next)) return false;
      }
      return true;
    });
    for (const each of [smaller, world]) {
      const still = await this.#tells(each, found);
      const fits = secondsOf(each.run) <= this.#room;
      if (!fits || !this.#isWorth(still)) continue;
      if (each !== world && !await this.#isFair(each)) continue;
      this.#keep(each, still);
      return;
    }
  }

  get #room(): number {
    return SECONDS_MAX - this.chosen
      .reduce((sum, { world: { run } }) => sum + secondsOf(run), 0);
  }

  get #sought(): readonly Answer[] {
    const [first] = this.chosen;
    return this.#answers.wrong.filter((answer) => {
      const { name } = answer;
      if (this.#workOf(answer) > WORK_MAX) return false;
      const times = this.#told.get(name) ?? 0;
      // Look for a second scenario for an answer that is caught only once,
      // unless the first and simplest scenario caught it. Such an answer would
      // fail in any scenario.
      return times === 0 || (times === 1 && !first?.tells.includes(name)
        && this.chosen.length < WORLDS_MIN);
    });
  }

  #worth({ name }: Answer): number {
    return this.#told.has(name) ? 0.5 : 1;
  }

  #workOf({ name }: Answer): number {
    return this.#worked.get(name) ?? 0;
  }

  #isWorth(answers: readonly Answer[]): boolean {
    return answers.reduce((sum, each) => sum + this.#worth(each), 0) > 0.99;
  }

  async #tells(
    world: World, answers: readonly Answer[],
  ): Promise<readonly Answer[]> {
    const found: Answer[] = [];
    for (const answer of answers) {
      const before = process.cpuUsage().user;
      if (await this.#beside.mayDiffer(answer.component, world)) {
        found.push(answer);
      }
      const took = (process.cpuUsage().user - before) / 1_000;
      this.#worked.set(answer.name, this.#workOf(answer) + took);
    }
    return found;
  }

  async #isFair(world: World): Promise<boolean> {
    for (const { name, component } of this.#answers.right) {
      const apart = await this.#beside.apart(component, world);
      if (apart === undefined) continue;
      if (!this.misjudged.has(name)) this.misjudged.set(name, apart);
      return false;
    }
    return true;
  }

  #keep(world: World, tells: readonly Answer[]): void {
    for (const { name } of tells) {
      this.#told.set(name, (this.#told.get(name) ?? 0) + 1);
    }
    this.chosen.push({ world, tells: tells.map(({ name }) => name) });
  }
}
