// Compiles one source file of the engine, the grader or an exercise for the
// sandbox. The result does not depend on the exercise, so it is cached.

import type { ModuleTemplate } from './link-modules.ts';
import { partText } from './merge.ts';
import { exportsOf, splitModule } from './split.ts';
import { stripTypes } from './strip.ts';

/** The file behind the `#engine` import. */
export const ENGINE_ENTRY = 'engine/realm.ts';

export interface CompiledModule {
  /** The paths of the modules that this module imports. */
  readonly imports: readonly string[];
  /** The names of the values that this module exports. */
  readonly values: readonly string[];
  readonly template: ModuleTemplate;
}

interface CacheEntry {
  readonly source: string;
  readonly compiled: CompiledModule;
}

/** The most recently compiled version of each source file, by path. */
const cache = new Map<string, CacheEntry>();

export function compileModule(path: string, source: string): CompiledModule {
  const cached = cache.get(path);
  if (cached?.source === source) return cached.compiled;
  const compiled = compile(path, source);
  cache.set(path, { source, compiled });
  return compiled;
}

/** A temporary marker on both sides of each module path in the compiled code.
 *  The code is later split at these markers to form a template. */
const PATH_MARK = '\0path\0';

function compile(path: string, source: string): CompiledModule {
  const script = stripTypes(path, source);
  const target = (specifier: string): string => targetOf(path, specifier);
  const marked = (module: string): string => PATH_MARK + module + PATH_MARK;
  const { imports } = splitModule(path, script.javaScript, target);
  const text = partText({
    name: marked(path), script,
    resolve: (specifier) => marked(target(specifier)),
  });
  return {
    imports,
    values: [...exportsOf(script.javaScript)],
    template: text.split(PATH_MARK),
  };
}

function targetOf(from: string, specifier: string): string {
  if (specifier === '#engine') return ENGINE_ENTRY;
  if (!specifier.startsWith('.')) {
    throw new Error(`${from}: a realm has no package, found "${specifier}"`);
  }
  const parts = from.split('/').slice(0, -1);
  for (const part of specifier.split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '.') parts.push(part);
  }
  return parts.join('/');
}
