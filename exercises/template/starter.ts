import type { ComponentContext, v1 } from '#engine';

export async function keepOne(
  template: v1.Pod, current: v1.Pod | undefined, ctx: ComponentContext,
): Promise<void> {
  // TODO 1: create the Pod if it is missing.
  void [template, current, ctx];
}
