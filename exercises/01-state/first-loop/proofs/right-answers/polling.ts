// Starts a background loop on the first call of `keepOne`. The loop checks
// three times a second that the Pod exists, so later calls do nothing.

import { isNotFound, keyOf } from '#engine';
import type { ComponentContext, v1 } from '#engine';

const PERIOD_MS = 333;

let keeper: Keeper | undefined;

class Keeper {
  readonly #ctx: ComponentContext;
  readonly #template: v1.Pod;

  constructor(ctx: ComponentContext, template: v1.Pod) {
    this.#ctx = ctx;
    this.#template = template;
    ctx.spawn('keeper', () => this.#run());
  }

  async #run(): Promise<void> {
    for (;;) {
      await this.#look().catch((error: Error) => this.#ctx.log(error.message));
      await this.#ctx.clock.sleep(PERIOD_MS);
    }
  }

  async #look(): Promise<void> {
    const { client: { pods } } = this.#ctx;
    try {
      await pods.get(keyOf(this.#template));
    } catch (error) {
      if (!isNotFound(error)) throw error;
      await pods.create(this.#template);
    }
  }
}

export async function keepOne(
  template: v1.Pod,
  ctx: ComponentContext,
): Promise<void> {
  keeper ??= new Keeper(ctx, template);
}
