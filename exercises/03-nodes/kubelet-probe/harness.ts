// The kubelet around your parts, as in the stages before. For each probe of
// each container it calls your probeLoop, and does what follows from what you
// tell. In the scenario `scripts` your loop is also given containers that are
// none: each answers after a script, and what you did is noted.
// Real thing: pkg/kubelet/prober.

import { nodes } from '#engine';
import type { Component, ComponentContext, Process } from '#engine';
import { describeThrown, kubeletWith, withinCase } from '#kit';
import type { GivenParts } from '#kit';
import { asksQuestions, storeAnswers }
  from '../../../grader/kit/case-transport.ts';
import { partsOf } from '../kubelet-restart/harness.ts';
import type { Learner, ProbeResult, Target } from './contract.ts';
import { paced } from './pace.ts';
import { outcomeAt, RUN_SECONDS, scripts } from './scripts.ts';
import type { Script } from './scripts.ts';

export function harness(learner: Learner): Component {
  return (ctx) => kubeletWith(partsWithProbes(ctx, learner))(ctx);
}

export function partsWithProbes(
  ctx: ComponentContext, learner: Learner,
): Pick<GivenParts, 'afterExit' | 'syncPod' | 'probe'> {
  ctx.informer(nodes).onUpdate((before, node) => {
    if (!asksQuestions(node, 'probes') || asksQuestions(before, 'probes')) {
      return;
    }
    ctx.spawn('scripts', () => playScripts(ctx, learner));
  });
  return {
    ...partsOf(ctx, learner),
    probe: (kind, probe, target) =>
      learner.probeLoop(kind, probe, paced(target, ctx.clock), ctx),
  };
}

/** All at once: each container has a loop of its own. */
function* playScripts(ctx: ComponentContext, learner: Learner): Process {
  const all = scripts();
  const notes = all.map((script) => new Note(ctx, script));
  for (const [i, { kind, probe, words, bornAt }] of all.entries()) {
    ctx.clock.after(bornAt * 1_000, () => {
      const note = notes[i]!;
      const begin = () => withinCase(i, () =>
        learner.probeLoop(kind, probe, paced(note, ctx.clock), ctx));
      ctx.spawn(words, async () => {
        try {
          await begin();
        } catch (error) {
          note.end(error);
        }
      });
    });
  }
  yield* ctx.clock.sleep(RUN_SECONDS * 1_000);
  yield* storeAnswers(ctx, notes, String);
}

/** What a container has seen: '0 10 20|s10 f40|25', the last of which is when
 *  the loop last looked whether it is over, and it was. Of a loop that ended in
 *  an error, that error. */
class Note implements Target {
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
    return this.#now >= this.#script.startedAt;
  }

  get isOver(): boolean {
    const isOver = this.#now >= this.#script.overAt;
    if (isOver) this.#seenOver = String(Math.round(this.#now));
    return isOver;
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
    // What is told again changes nothing.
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
