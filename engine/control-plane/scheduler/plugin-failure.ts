// The error for a plugin that failed on a Pod. The Pod is retried, and the
// scheduler continues with other Pods.
// Upstream: a Status with the code Error.

export class PluginFailure extends Error {
  override readonly name = 'PluginFailure';
}

/** Runs `work`. On a PluginFailure, calls `failed` and returns undefined. */
export function orFailure<T>(
  work: () => T,
  failed: (failure: PluginFailure) => void,
): T | undefined {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof PluginFailure)) throw error;
    failed(error);
    return undefined;
  }
}
