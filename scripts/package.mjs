// Makes lib/, the JavaScript and the declarations that the package has in the
// place of the sources. npm runs it where it packs this folder: as `prepack`
// for `npm pack`, and as `prepare` for an install from a git address. Here the
// sources run as they are, so that `npm ci` in the checkout makes nothing.
import {
  mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync,
} from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { fileURLToPath } from 'node:url';

/** Both come with `npm ci`, which whoever packs a fresh clone may not know. */
const { blankSourceFile } = await installed('ts-blank-space');
const { default: ts } = await installed('typescript');

const ROOT = fileURLToPath(new URL('..', import.meta.url));
const LIB = 'lib';
const FOLDERS = ['engine', 'grader', 'cli', 'exercises'];
/** A browser that grades needs these, too. */
const FILES = [
  'playwright.grade.config.ts', 'scripts/browser.mjs', 'scripts/debian.mjs',
  'scripts/say.mjs', 'scripts/serve.mjs',
];
/** What somebody may import, and so needs types. */
const DOORS = [
  'engine/index.ts', 'engine/realm.ts', 'grader/index.ts',
  'grader/kit/index.ts',
];

async function installed(name) {
  try {
    return await import(name);
  } catch (error) {
    if (error.code !== 'ERR_MODULE_NOT_FOUND') throw error;
    process.stderr.write('the package is made with what "npm ci" installs: '
      + 'run it first\n');
    process.exit(1);
  }
}

/** Specifier -> source, for the names that only the checkout knows. */
function ownNames() {
  const { imports } = readJson('package.json');
  const names = new Map(Object.entries(imports)
    .map(([name, path]) => [name, posix.normalize(path)]));
  for (const folder of ['engine', 'grader']) {
    const { name, exports } = readJson(join(folder, 'package.json'));
    for (const [door, path] of Object.entries(exports)) {
      names.set(posix.join(name, door), posix.join(folder, path));
    }
  }
  return names;
}

function readJson(path) {
  return JSON.parse(readFileSync(join(ROOT, path), 'utf8'));
}

/** Sources below a folder, from the top and with forward slashes. */
function sourcesIn(folder) {
  return readdirSync(join(ROOT, folder), { withFileTypes: true })
    .filter(({ name }) => name !== 'node_modules')
    .flatMap((entry) => {
      const path = posix.join(folder, entry.name);
      if (entry.isDirectory()) return sourcesIn(path);
      return /\.(ts|mjs)$/.test(path) ? [path] : [];
    });
}

/** The texts that name a module: of imports, of their types, and of
 *  `new URL('./process.ts', import.meta.url)`, which starts one. */
function specifiersIn(node, found = []) {
  const named = node.moduleSpecifier ?? typeArgument(node)
    ?? (isImportCall(node) || isOwnUrl(node) ? node.arguments[0] : undefined);
  if (named !== undefined && ts.isStringLiteral(named)) found.push(named);
  ts.forEachChild(node, (child) => void specifiersIn(child, found));
  return found;
}

function typeArgument(node) {
  return ts.isImportTypeNode(node) ? node.argument.literal : undefined;
}

function isImportCall(node) {
  return ts.isCallExpression(node)
    && node.expression.kind === ts.SyntaxKind.ImportKeyword;
}

function isOwnUrl(node) {
  return ts.isNewExpression(node) && node.arguments?.length === 2
    && ts.isPropertyAccessExpression(node.arguments[1])
    && ts.isMetaProperty(node.arguments[1].expression);
}

/** The text with each import leading to what is in lib/. `source` is its
 *  syntax, or that of the text that it was before types became blanks. */
function withImports(text, source, path, names) {
  let changed = '';
  let end = 0;
  for (const specifier of specifiersIn(source)) {
    const from = specifier.getStart(source) + 1;
    const to = specifier.getEnd() - 1;
    if (text.slice(from, to) !== specifier.text) continue;
    changed += text.slice(end, from) + targetOf(specifier.text, path, names);
    end = to;
  }
  return changed + text.slice(end);
}

function targetOf(specifier, from, names) {
  const own = names.get(specifier);
  const target = own === undefined
    ? specifier : posix.relative(posix.dirname(from), own);
  if (own === undefined && !specifier.startsWith('.')) return specifier;
  const path = target.startsWith('.') ? target : `./${target}`;
  return path.replace(/\.ts$/, '.js');
}

function write(path, text) {
  const target = join(ROOT, LIB, path);
  mkdirSync(dirname(target), { recursive: true });
  writeFileSync(target, text);
}

/** Blanks stand where the types were, so a stack trace has the source's
 *  lines. */
function writeJavaScript(names) {
  for (const path of [...FOLDERS.flatMap(sourcesIn), ...FILES]) {
    const source = parsed(path, readFileSync(join(ROOT, path), 'utf8'));
    const text = path.endsWith('.ts') ? blankSourceFile(source) : source.text;
    write(path.replace(/\.ts$/, '.js'),
      withImports(text, source, path, names));
  }
}

function parsed(path, text) {
  return ts.createSourceFile(path, text, ts.ScriptTarget.ESNext);
}

/** Throws what the compiler has to say, if it is not content. Whether all
 *  types hold is asked elsewhere, and takes three times as long. */
function writeDeclarations(names) {
  const config = ts.getParsedCommandLineOfConfigFile(
    join(ROOT, 'engine', 'tsconfig.json'), {
      noCheck: true, noEmit: false, declaration: true,
      emitDeclarationOnly: true, rootDir: ROOT, outDir: join(ROOT, LIB),
    }, { ...ts.sys, onUnRecoverableConfigFileDiagnostic: refuse });
  const program = ts.createProgram(
    DOORS.map((path) => join(ROOT, path)), config.options);
  const { diagnostics } = program.emit(undefined, (file, text, _, __, from) => {
    const path = posix.relative(slashed(ROOT), slashed(from[0].fileName));
    write(path.replace(/\.ts$/, '.d.ts'),
      withImports(text, parsed(file, text), path, names));
  });
  if (diagnostics.length > 0) refuse(...diagnostics);
}

function slashed(path) {
  return path.replaceAll('\\', '/');
}

function refuse(...diagnostics) {
  throw new Error(ts.formatDiagnostics(diagnostics, {
    getCurrentDirectory: () => ROOT,
    getCanonicalFileName: (path) => path,
    getNewLine: () => '\n',
  }));
}

/** npm also runs `prepare` after `npm ci`, and only where it packs a folder
 *  it says which one that is. */
function isPacking({ npm_lifecycle_event: event, npm_package_resolved: from }) {
  return event !== 'prepare' || from !== undefined;
}

/** What the packed package.json says otherwise than the checkout's:
 *  - If the checkout's own had a command `clusterwright`, `npx clusterwright`
 *    would take the folder for a package that it has to install.
 *  - npm warns of `prepare` in a package that is no registry's, or refuses it.
 *  - `private` keeps `npm publish` from publishing a checkout by mistake. */
function writeManifest(isPacked) {
  const { name, version, ...rest } = readJson('package.json');
  const { prepack, postpack, ...scripts } = rest.scripts;
  const { cw } = rest.bin;
  delete rest.private;
  delete scripts.prepare;
  const manifest = {
    name, version, ...isPacked ? {} : { private: true }, ...rest,
    bin: isPacked ? { cw, clusterwright: cw } : { cw },
    scripts: {
      ...scripts, ...isPacked ? {} : { prepare: prepack }, prepack, postpack,
    },
  };
  writeFileSync(join(ROOT, 'package.json'),
    `${JSON.stringify(manifest, null, 2)}\n`);
}

if (process.env.npm_lifecycle_event === 'postpack') writeManifest(false);
else if (isPacking(process.env)) {
  const names = ownNames();
  rmSync(join(ROOT, LIB), { recursive: true, force: true });
  writeJavaScript(names);
  writeDeclarations(names);
  // At the end, so that a failure leaves the checkout as it was.
  writeManifest(true);
}
