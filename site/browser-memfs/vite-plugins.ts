// Vite plugins that bundle memfs for the browser, as a separate chunk and
// without Node built-ins.
import { fileURLToPath } from 'node:url';
import type { Plugin } from 'vite';

const MEMORY = /\/programs\/disk\/memfs\.ts$/;
/** memfs reaches Node's modules only through this package. */
const BUILTINS = /\/fs-node-builtins\//;

const INSTEAD: Readonly<Record<string, string>> = {
  'node:buffer': 'buffer/',
  'node:events': 'events/',
  'node:path': 'path-browserify',
  'node:stream':
    fileURLToPath(new URL('./node-stream-stub.ts', import.meta.url)),
  'node:url': fileURLToPath(new URL('./node-url-stub.ts', import.meta.url)),
};
const LATER = fileURLToPath(new URL('./lazy-load.ts', import.meta.url));

/** Replaces memfs's Node imports with browser versions, without lazy
 *  loading. */
export function memoryAtOnce(): Plugin {
  return {
    name: 'memory-at-once',
    resolveId(source, importer) {
      const isNode = importer !== undefined && BUILTINS.test(importer)
        && Object.hasOwn(INSTEAD, source);
      return isNode ? this.resolve(INSTEAD[source]!, importer) : null;
    },
  };
}

/** For browsers: replaces memfs.ts by lazy-load.ts, which loads memfs on first
 *  use. Pages are also rendered in Node, where the original file stays. */
export function memoryLater(): Plugin {
  return {
    name: 'memory-later',
    enforce: 'pre',
    applyToEnvironment: ({ name }) => name === 'client',
    async resolveId(source, importer, options) {
      if (importer === undefined) return null;
      if (BUILTINS.test(importer) && Object.hasOwn(INSTEAD, source)) {
        return this.resolve(INSTEAD[source]!, importer, options);
      }
      if (!source.endsWith('/memfs.ts')) return null;
      const found = await this.resolve(source, importer, {
        ...options, skipSelf: true,
      });
      return found !== null && MEMORY.test(found.id) ? LATER : null;
    },
  };
}
