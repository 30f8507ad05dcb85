// Runs the learner's probeLoop against fake containers that follow a script,
// and records what it does.

import type { ComponentContext, Millis, Process } from '#engine';
import { describeThrown, withinCase } from '#kit';
import type { Learner, ProbeResult, Target } from './contract.ts';
import { outcomeAt, RUN_SECONDS, scripts } from './inputs.ts';
import type { Script } from './inputs.ts';

/** Runs all test scripts concurrently, each with its own fake container and its
 *  own call of the learner's `probeLoop`. */
export function* runScripts(
  learner: Learner, ctx: ComponentContext,
): Process<FakeContainer[]> {
  const containers = scripts().map((script, i) => {
    const { kind, probe, description, bornAt } = script;
    const container = new FakeContainer(ctx, script);
    ctx.clock.after(bornAt * 1_000, () => {
      ctx.spawn(description, async () => {
        try {
          await withinCase(i, () =>
            learner.probeLoop(kind, probe, guarded(container, ctx), ctx));
        } catch (error) {
          container.end(error);
        }
      });
    });
    return container;
  });
  yield* ctx.clock.sleep(RUN_SECONDS * 1_000);
  return containers;
}

/** How often a probe loop may read `target.isOver` per second before it counts
 *  as a busy loop. */
const READS_MAX = 100;

/** Wraps a target so that it throws if the probe loop never pauses, which
 *  usually means that an `await` is missing. Such a loop would otherwise
 *  silently use up all memory. */
export function guarded(target: Target, { clock }: ComponentContext): Target {
  let reads = 0;
  let since: Millis = 0;
  return {
    ask: () => target.ask(),
    tell: (result) => target.tell(result),
    get hasStarted() { return target.hasStarted; },
    get isOver() {
      const now = clock.now();
      if (now - since >= 1_000) [reads, since] = [0, now];
      reads += 1;
      if (reads <= READS_MAX) return target.isOver;
      throw new Error(`probeLoop read isOver ${READS_MAX} times in one second. `
        + 'Is an await missing before clock.sleep?');
    },
  };
}

/** A container that follows a script and records what the probe loop does. Its
 *  string form is the test case's output, such as '0 10 20|s10 f40|25'. The
 *  three parts are the times of the probes, the reported results, and the last
 *  time that the loop read `isOver` or `hasStarted` after the container's exit.
 *  If the loop threw, the output is the error. */
class FakeContainer implements Target {
  readonly #ctx: ComponentContext;
  readonly #script: Script;
  readonly #begun: number;
  readonly #asked: number[] = [];
  readonly #told: string[] = [];
  #seenOver = '';
  #error: string | undefined;

  constructor(ctx: ComponentContext, script: Script) {
    this.#ctx = ctx;
    this.#script = script;
    this.#begun = ctx.clock.now() + script.bornAt * 1_000;
  }

  get #now(): number {
    return (this.#ctx.clock.now() - this.#begun) / 1_000;
  }

  get hasStarted(): boolean {
    this.#noteIfOver();
    return this.#now >= this.#script.startedAt;
  }

  get isOver(): boolean {
    this.#noteIfOver();
    return this.#now >= this.#script.overAt;
  }

  /** Records that the loop is still running after the container's exit. */
  #noteIfOver(): void {
    if (this.#now < this.#script.overAt) return;
    this.#seenOver = String(Math.round(this.#now));
  }

  ask(): ReturnType<Target['ask']> {
    const now = this.#now;
    this.#asked.push(Math.round(now));
    return this.#ctx.clock.sleep(this.#script.answersIn * 1_000 + 1)
      .then((): ProbeResult => outcomeAt(this.#script, Math.round(now))) as
      ReturnType<Target['ask']>;
  }

  tell(result: ProbeResult): void {
    const letter = result === 'success' ? 's' : 'f';
    // Record only changes in the reported probe result, because the kubelet
    // ignores repeats.
    if (this.#told.at(-1)?.[0] === letter) return;
    this.#told.push(`${letter}${Math.round(this.#now)}`);
  }

  end(error: unknown): void {
    this.#error = describeThrown(error);
  }

  toString(): string {
    return this.#error ?? [
      this.#asked.join(' '), this.#told.join(' '), this.#seenOver,
    ].join('|');
  }
}
