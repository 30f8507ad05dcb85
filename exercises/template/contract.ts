// The functions that your file must export.

import type { ComponentContext, v1 } from '#engine';

export interface Learner {
  /** `current` is the Pod as last seen, or undefined if it does not exist. */
  keepOne(
    template: v1.Pod, current: v1.Pod | undefined, ctx: ComponentContext,
  ): Promise<void>;
}
