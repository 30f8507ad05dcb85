// Vite plugins that bundle memfs for the browser, as a separate chunk and
// without Node built-ins.
import { fileURLToPath } from 'node:url';
import type { Plugin } from 'vite';

const MEMORY = /\/programs\/disk\/memfs\.ts$/;
/** Matches the package through which memfs imports all Node.js built-ins. */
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

/** Returns a plugin that replaces memfs's Node.js imports with browser
 *  versions. It does not load memfs lazily. */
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

/** Returns a plugin that replaces memfs.ts with lazy-load.ts in the browser
 *  bundle, so that memfs loads on first use. Server-side rendering keeps the
 *  original file. */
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
