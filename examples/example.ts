// The types of the API reference's examples. An example has at most three
// lines, and a test runs it in a small cluster. The comments in an example are
// its expected `ctx.log` output.

import type { ApiError, ComponentContext, Informer, v1, Workqueue }
  from '#engine';

/** Fixtures that every example can use. The reference pages describe them. */
export interface Given {
  /** The Pod default/web, which runs on node-1. */
  readonly pod: v1.Pod;
  /** The node named node-1. */
  readonly node: v1.Node;
  /** The result of `ctx.informer(pods)`, already synced. */
  readonly informer: Informer<v1.Pod>;
  /** The result of `ctx.queue('pods')`. */
  readonly queue: Workqueue;
  /** The error that `ctx.client.pods.get('default/gone')` throws. */
  readonly error: ApiError;
}

export type Example = (
  ctx: ComponentContext,
  given: Given,
) => void | Promise<void>;

/** Examples by their name in the reference: 'keyOf', 'ctx.log', 'queue.add'. */
export type Examples = Readonly<Record<string, Example>>;
