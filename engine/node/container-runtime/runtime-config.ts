// Selects a node's container runtime and its additional runtime handlers.
// Upstream: the installed runtime package, and its config.toml or crio.conf.

import { HANDLERS } from './handlers.ts';
import { containerd, criO } from './profiles/index.ts';
import type { RuntimeProfile } from './profiles/index.ts';

export type RuntimeName = 'containerd' | 'cri-o';

/** The container runtime configuration of a node. */
export interface RuntimeChoice {
  /** Defaults to 'containerd'. */
  readonly runtime?: RuntimeName;
  /** Additional handlers for RuntimeClasses, such as 'runsc' or 'kata'. */
  readonly runtimeHandlers?: readonly string[];
}

const PRODUCTS: Readonly<Record<RuntimeName, RuntimeProfile>> = {
  containerd, 'cri-o': criO,
};

export function productOf(
  { runtime = 'containerd' }: RuntimeChoice,
): RuntimeProfile {
  return PRODUCTS[runtime];
}

/** Returns the handlers that a RuntimeClass can select on this node, with the
 *  default first. */
export function handlersOf(
  choice: RuntimeChoice,
): readonly [string, ...string[]] {
  const [own, ...others] = productOf(choice).handlers;
  const more = new Set([...others, ...choice.runtimeHandlers ?? []]);
  more.delete(own);
  return [own, ...more];
}

/** Validates the runtime and its handlers. Returns a message that says what was
 *  expected, or undefined if they are valid. */
export function runtimeComplaint(
  { runtime = 'containerd', runtimeHandlers = [] }: RuntimeChoice,
): string | undefined {
  if (!Object.hasOwn(PRODUCTS, runtime)) {
    return `runtime as ${Object.keys(PRODUCTS).join(' or ')}, found `
      + `"${runtime}"`;
  }
  if (!Array.isArray(runtimeHandlers)) {
    return `runtimeHandlers as a list such as [kata], found "${
      String(runtimeHandlers)}"`;
  }
  const wrong = runtimeHandlers.find((name) =>
    !Object.hasOwn(HANDLERS, name));
  return wrong === undefined ? undefined
    : `runtimeHandlers among ${Object.keys(HANDLERS).join(', ')}, found `
      + `"${wrong}"`;
}
