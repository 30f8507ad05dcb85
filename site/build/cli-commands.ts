// Extracts the CLI's commands from the source text of its command tables at
// build time, because pages are not allowed to import the CLI.

export interface ShownVerb {
  readonly name: string;
  /** The command's positional arguments, such as 'EXERCISE'. */
  readonly words: string;
  readonly summary: string;
}

/** Matches one entry in a CLI command table, capturing the command's name, its
 *  summary and the first line of its usage text. */
const ROW = new RegExp("^ {2}'?([\\w-]+)'?: \\{\\n {4}summary:\\s+'((?:[^'\\\\]"
  + "|\\\\.)*)',\\n {4}usage:\\s+[`'](.*?)[`'\\n]", 'gms');

/** The files in cli/verbs/table/, in the order of `clusterwright --help`. */
const TABLES = ['learners', 'teachers', 'cluster-tools', 'maintainers'];

/** Parses the CLI's commands. `read` takes the name of a file in
 *  cli/verbs/table/ and returns its text. */
export function runnerVerbs(
  read: (file: string) => string,
): readonly ShownVerb[] {
  const table = TABLES.map((name) => read(`${name}.ts`)).join('\n');
  return [...table.matchAll(ROW)].map(([, name = '', summary = '', usage]) => ({
    name, summary: summary.replace(/\\(.)/g, '$1'),
    words: /^[A-Z][A-Z…]*(?: [A-Z][A-Z…]*)*/.exec(usage ?? '')?.[0] ?? '',
  }));
}
