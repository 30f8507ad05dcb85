// Loads trusted source code as a component in this process. A sandbox would be
// four times slower, and its isolation is not needed here. As in a sandbox, the
// module is reloaded on every restart so that no state survives.

import { createRequire, registerHooks } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Component } from '@clusterwright/engine';
import { stripTypes } from '../../grader/sandbox/index.ts';
import { topOf } from '../course/custom-exercises.ts';

const SCHEME = 'own-text:';
const require = createRequire(import.meta.url);
/** Module sources, keyed by a virtual URL inside the exercise's folder. */
const sources = new Map<string, string>();
let count = 0;

registerHooks({
  resolve: (specifier, context, next) => (specifier.startsWith(SCHEME)
    ? { url: specifier.slice(SCHEME.length), shortCircuit: true }
    : next(specifier, context)),
  load: (url, context, next) => {
    const source = sources.get(url);
    return source === undefined ? next(url, context)
      : { format: 'module', source, shortCircuit: true };
  },
});

type Harness = { readonly harness: (learner: unknown) => Component };

/** Turns the source `text` into a component, using the harness.ts of the
 *  exercise in `folder`. */
export async function ownComponent(
  folder: string, text: string,
): Promise<Component> {
  const base = pathToFileURL(join(topOf(folder), folder, 'own.ts'));
  const { harness } = await import(new URL('harness.ts', base).href) as Harness;
  const { javaScript } = stripTypes('own.ts', text);
  // Shadow `console`, so that the loaded code's output is discarded.
  const source = `const console = { log() {}, warn() {}, error() {} };${
    javaScript}`;
  return (ctx) => {
    count += 1;
    // Node caches modules by path, so every load needs a new path.
    const url = new URL(`own-${count}.ts`, base).href;
    sources.set(url, source);
    const learner: unknown = require(`${SCHEME}${url}`);
    sources.delete(url);
    return harness(learner)(ctx);
  };
}
