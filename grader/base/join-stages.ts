// Joins the stages of a multi-stage exercise into the single file that a
// learner sees.
//
// The starter, solution or contract.ts of a later stage holds only that stage's
// code, and re-exports the rest from an earlier stage:
//
//   export * from '../kubelet-start/solution.ts';
//
// That makes the file a complete module for the compiler. Here, each such line
// is replaced by the code that it refers to. This code also runs in the
// browser, so it relies on formatting instead of a parser: top-level statements
// must start in the first column.

/** Returns a file's text by its path, such as 'exercises/a/b/solution.ts'. */
type ReadFile = (path: string) => string;

/** A top-level statement with the comment above it, or a stage's heading. */
interface Block {
  readonly text: string;
  /** The name that the statement declares, if any. */
  readonly name?: string;
}

interface Import {
  readonly isType: boolean;
  readonly names: readonly string[];
  readonly from: string;
}

interface Module {
  /** The comment at the top of the file. */
  readonly head: string;
  readonly imports: readonly Import[];
  readonly blocks: readonly Block[];
}

const COLUMNS = 80;
const CONTRACT = './contract.ts';
const CONTRACT_PATH = /(?<=\bfrom\s+['"])(?:\.\.\/)+contract\.ts(?=['"])/g;
const HEAD = /^(?:\/\/.*\n)*/;
const IMPORT = /^import( type)?\s*\{([^}]*)\}\s*from\s*['"]([^'"]+)['"];?\n/gm;
const INCLUDE =
  /^export(?: type)? (\*|\{[^}]*\})\s+from\s+['"](\.[^'"]+)['"];?$/m;
const HEADING = /^\/\/ ---- .+ ----$/;
const REGION = /^[ \t]*\/\/ #(?:end)?region\b.*\n/gm;
const DECLARATION = new RegExp('^(?:export )?(?:async )?'
  + '(?:function\\*?|const|let|class|interface|type) (\\w+)', 'm');

/** Returns the file with its earlier stages inlined, as it would be saved next
 *  to the exercise's contract.ts. A file that includes no other stage keeps its
 *  text and line numbers. */
export function joinStages(path: string, read: ReadFile): string {
  const text = read(path);
  if (includedBy(path, text).length === 0) {
    return text.replace(CONTRACT_PATH, CONTRACT);
  }
  const { head, imports, blocks } = joined(path, read, []);
  const body = withoutEmptyStages(blocks).map((block) => block.text).join('');
  const isContract = path.endsWith('/contract.ts');
  const lines = mergeImports(imports.filter(({ from }) =>
    !isContract || from !== CONTRACT), body).map(importOf);
  return `${[head, lines.join('\n'), body].map((part) => part.trim())
    .filter((part) => part !== '').join('\n\n')}\n`;
}

/** Returns the paths of the earlier stages' files that the file at `path`
 *  re-exports from directly. */
export function includedBy(path: string, text: string): string[] {
  return [...text.matchAll(new RegExp(INCLUDE, 'gm'))]
    .map(([, , specifier]) => resolved(path, specifier!));
}

function joined(
  path: string, read: ReadFile, parents: readonly string[],
): Module {
  if (parents.includes(path)) {
    throw new Error(`stages include each other: ${
      [...parents, path].join(' -> ')}`);
  }
  const text = read(path).replaceAll('\r\n', '\n');
  const own = parse(parents.length === 0 ? text : text.replace(REGION, ''));
  refuseAliases(path, own.imports);
  const imports = own.imports.flatMap(importsAfterJoining);
  // As in ES modules, a file's own declarations take precedence over named
  // re-exports, and named re-exports take precedence over `export *`.
  const declared = new Set(own.blocks.map(({ name }) => name));
  const included = new Map<Block, readonly Block[]>();
  for (const isStar of [false, true]) {
    for (const block of own.blocks) {
      const [, names, specifier] = INCLUDE.exec(block.text) ?? [];
      if (specifier === undefined || (names === '*') !== isStar) continue;
      const other = joined(resolved(path, specifier), read, [...parents, path]);
      included.set(block, other.blocks.filter(({ name }) =>
        name === undefined || !declared.has(name)));
      for (const { name } of other.blocks) declared.add(name);
      imports.push(...other.imports);
    }
  }
  const blocks = own.blocks.flatMap((block) => included.get(block) ?? block);
  return { head: own.head, imports, blocks };
}

/** Rewrites an import for the single file that joins an exercise's stages. An
 *  import from any contract.ts is redirected to the current stage's. An import
 *  from another stage's code is dropped, because that code is now inlined. */
function importsAfterJoining(each: Import): Import[] {
  if (each.from.endsWith('/contract.ts')) return [{ ...each, from: CONTRACT }];
  return each.from.startsWith('.') ? [] : [each];
}

/** Throws if an import from an earlier stage uses `as`. Joining the stages into
 *  one file drops that import, which would leave the alias undefined. */
function refuseAliases(path: string, imports: readonly Import[]): void {
  const isDropped = ({ from }: Import): boolean => from.startsWith('.')
    && (path.endsWith('/contract.ts') || !from.endsWith('/contract.ts'));
  const alias = imports.filter(isDropped).flatMap(({ names }) => names)
    .find((name) => /\sas\s/.test(name));
  if (alias === undefined) return;
  throw new Error(`${path}: cannot import "${alias}" from an earlier stage, `
    + 'because the stages become one file. Use the name as it is, or declare '
    + 'it again.');
}

function parse(text: string): Module {
  const [opening] = HEAD.exec(text)!;
  const head = HEADING.test(opening.trim()) ? '' : opening;
  const imports = [...text.matchAll(IMPORT)].map(([, type, names, from]) => ({
    isType: type !== undefined,
    names: names!.split(',').map((name) => name.trim()).filter(Boolean),
    from: from!,
  }));
  const body = `${text.slice(head.length).replace(IMPORT, '').trim()}\n`;
  return { head, imports, blocks: blocksIn(`${body}\n`) };
}

/** Splits source code into top-level statements, each with its comment. A
 *  statement begins at a line that starts in the first column, unless the line
 *  closes a bracket or directly follows a comment. */
function blocksIn(body: string): Block[] {
  return body.split(/(?<!^(?:\/\/.*|(?:\/\*| \*).*\*\/)\n)^(?=[\w/])/m)
    .map((text) => ({ text, name: DECLARATION.exec(text)?.[1] }));
}

function withoutEmptyStages(blocks: readonly Block[]): Block[] {
  const isHeading = (block: Block | undefined): boolean =>
    block === undefined || HEADING.test(block.text.trim());
  return blocks.filter((block, i) =>
    !isHeading(block) || !isHeading(blocks[i + 1]));
}

/** Merges the imports from each module, keeping type imports separate. Only the
 *  names that `body` uses are kept. */
function mergeImports(imports: readonly Import[], body: string): Import[] {
  const code = body.replace(/\/\/.*|\/\*[^]*?\*\//g, '');
  const isUsed = (name: string): boolean =>
    new RegExp(`\\b${name.split(' ').at(-1)!}\\b`).test(code);
  const modules = [...new Set(imports.map(({ from }) => from))].sort();
  return modules.flatMap((from) => {
    const namesOf = (isType: boolean): string[] => [...new Set(imports
      .filter((each) => each.from === from && each.isType === isType)
      .flatMap(({ names }) => names))].filter(isUsed)
      .sort((a, b) => (a.toLowerCase() < b.toLowerCase() ? -1 : 1));
    const values = namesOf(false);
    const types = namesOf(true).filter((name) => !values.includes(name));
    return [
      { from, isType: false, names: values },
      { from, isType: true, names: types },
    ].filter(({ names }) => names.length > 0);
  });
}

/** Formats an import statement, wrapped at 80 columns. */
export function importOf({ isType, names, from }: Import): string {
  const verb = isType ? 'import type' : 'import';
  const line = `${verb} { ${names.join(', ')} } from '${from}';`;
  if (line.length <= COLUMNS) return line;
  const lines = [''];
  for (const name of names) {
    const longer = `${lines.at(-1)!} ${name},`;
    if (longer.length < COLUMNS) lines[lines.length - 1] = longer;
    else lines.push(` ${name},`);
  }
  return `${verb} {\n${lines.map((each) => ` ${each}\n`).join('')}} from `
    + `'${from}';`;
}

function resolved(from: string, specifier: string): string {
  const segments = from.split('/').slice(0, -1);
  for (const segment of specifier.split('/')) {
    if (segment === '..') segments.pop();
    else if (segment !== '.') segments.push(segment);
  }
  return segments.join('/');
}
