// Step of a loop that may fail without harm, because the next round repeats it.
// Upstream: each `klog.Errorf` that is followed by `continue`.

import type { Process } from '../../kernel/process.ts';
import { isApiError } from '../../machinery/api/errors.ts';
import type { ComponentContext } from '../../machinery/contract/component.ts';

/** Logs a failed request as "error DOING: …", and goes on. */
export function* attempt(
  { log }: Pick<ComponentContext, 'log'>,
  doing: string,
  step: Process,
): Process {
  try {
    yield* step;
  } catch (error) {
    if (!isApiError(error)) throw error;
    log(`error ${doing}: ${error.message}`);
  }
}
