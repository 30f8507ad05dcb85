// Rewrites imports from `#kit` into imports from the modules that define each
// name. A sandbox contains every module that is imported. Going through the
// kit's index file would therefore add the kubelet and the scheduler to every
// exercise's sandbox.

const KIT_FOLDER = 'grader/kit';
const KIT_INDEX = `${KIT_FOLDER}/index.ts`;
/** Any name that the kit's index file does not list comes from this module. */
const SEAMS = 'engine/seams.ts';

const KIT_IMPORT = /^import\s*\{([^}]*)\}\s*from\s*['"]#kit['"];?/gm;
const VALUE_EXPORT = /^export \{([^}]*)\}\s+from '\.\/([^']+)';/gm;

interface Definition {
  readonly path: string;
  /** The name under which the module at `path` exports the value. */
  readonly name: string;
}

/** Rewrites the `#kit` imports of the file at `path`, which is relative to the
 *  project root. Type-only imports are left for type stripping to remove. */
export function withKitResolved(
  path: string, source: string, readSource: (path: string) => string,
): string {
  if (!source.includes('#kit')) return source;
  const definitions = definitionsIn(readSource(KIT_INDEX));
  const toRoot = '../'.repeat(path.split('/').length - 1);
  return source.replace(KIT_IMPORT, (_, list: string) => namesIn(list)
    .map(([imported, local]) => {
      const { path: from, name } = definitions.get(imported)
        ?? { path: SEAMS, name: imported };
      return `import { ${name} as ${local} } from '${toRoot}${from}';`;
    }).join(''));
}

function definitionsIn(index: string): ReadonlyMap<string, Definition> {
  return new Map([...index.matchAll(VALUE_EXPORT)].flatMap(([, list, file]) =>
    namesIn(list!).map(([name, exported]) =>
      [exported, { path: `${KIT_FOLDER}/${file!}`, name }] as const)));
}

/** Parses 'a, b as c, type D' into [['a', 'a'], ['b', 'c']]. */
function namesIn(list: string): (readonly [string, string])[] {
  return list.replace(/\/\/.*|\/\*[^]*?\*\//g, '').split(',')
    .map((item) => item.trim().split(/\s+/))
    .filter(([first]) => first !== '' && first !== 'type')
    .map((words) => [words[0]!, words.at(-1)!]);
}
