// Runs a controller step whose failure is harmless, because the next iteration
// repeats it.
// Upstream: each `klog.Errorf` that is followed by `continue`.

import type { Process } from '../../kernel/process.ts';
import { isApiError } from '../../machinery/api/errors.ts';
import type { ComponentContext } from '../../machinery/contract/component.ts';

/** Runs `step`. If it throws an ApiError, logs "error <doing>: <message>" and
 *  continues. */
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
