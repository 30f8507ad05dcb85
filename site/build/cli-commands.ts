// Verbs of the runner, read from the text of its own table when their page is
// built. Pages may not import the runner itself.

export interface ShownVerb {
  readonly name: string;
  /** Words that follow it, without options: 'EXERCISE'. */
  readonly words: string;
  readonly summary: string;
}

/** Matches a row of the table: name, summary and first line of the usage. */
const ROW = new RegExp("^ {2}'?([\\w-]+)'?: \\{\\n {4}summary:\\s+'((?:[^'\\\\]"
  + "|\\\\.)*)',\\n {4}usage:\\s+[`'](.*?)[`'\\n]", 'gms');

/** The files in cli/verbs/table/, in the order of `clusterwright --help`. */
const TABLES = ['learners', 'teachers', 'cluster-tools', 'maintainers'];

/** `read` returns the text of a file in cli/verbs/table/ by its name. */
export function runnerVerbs(
  read: (file: string) => string,
): readonly ShownVerb[] {
  const table = TABLES.map((name) => read(`${name}.ts`)).join('\n');
  return [...table.matchAll(ROW)].map(([, name = '', summary = '', usage]) => ({
    name, summary: summary.replace(/\\(.)/g, '$1'),
    words: /^[A-Z][A-Z…]*(?: [A-Z][A-Z…]*)*/.exec(usage ?? '')?.[0] ?? '',
  }));
}
