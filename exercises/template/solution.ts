import type { ComponentContext, v1 } from '#engine';

export async function keepOne(
  template: v1.Pod, current: v1.Pod | undefined, ctx: ComponentContext,
): Promise<void> {
  if (current !== undefined) return;
  await ctx.client.pods.create(template);
}
