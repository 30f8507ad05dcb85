// Checks that the published package's dependencies match its imports: none
// undeclared and none unused.
import { importsOf } from './imports.ts';
import { isScript } from './tree.ts';
import type { Finding, SourceFile } from './tree.ts';

export interface Manifest {
  readonly dependencies: Readonly<Record<string, string>>;
}

/** The folders whose code is published in the package. */
const PACKED = /^(engine|grader|cli|exercises)\//;
/** Optional packages. They are loaded on demand, with an error message if they
 *  are missing. */
const OPTIONAL = /^(@stryker-mutator|@playwright|typed-inject$|fast-check$)/;

/** Returns a specifier's package name, such as 'zod' for 'zod/mini', or
 *  undefined for Node built-ins and project files. */
function packageOf(specifier: string): string | undefined {
  if (/^(node:|#|\.|@clusterwright\/)/.test(specifier)) return undefined;
  const parts = specifier.split('/');
  return parts.slice(0, specifier.startsWith('@') ? 2 : 1).join('/');
}

export function dependencyFaults(
  files: readonly SourceFile[],
  { dependencies }: Manifest,
): Finding[] {
  const unused = new Set(Object.keys(dependencies));
  const undeclared = files
    .filter((file) => PACKED.test(file.path) && isScript(file))
    .flatMap((file) => importsOf(file).flatMap(({ specifier, line }) => {
      const name = packageOf(specifier);
      if (name === undefined || OPTIONAL.test(name)) return [];
      unused.delete(name);
      return Object.hasOwn(dependencies, name) ? [] : [{
        path: file.path, line,
        message: `whoever installs the package has no ${name}: add it to the `
          + 'dependencies in package.json',
      }];
    }));
  return [...undeclared, ...[...unused].map((name) => ({
    path: 'package.json',
    message: `nothing that is packed imports ${name}: make it a `
      + 'devDependency',
  }))];
}
