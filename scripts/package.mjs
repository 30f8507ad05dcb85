// Builds lib/, the JavaScript and type declarations that the npm package ships
// instead of the sources. npm runs this as `prepack` for `npm pack`, and as
// `prepare` when installing from a Git URL. A checkout runs the sources
// directly, so `npm ci` builds nothing.
import {
  mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync,
} from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { fileURLToPath } from 'node:url';

/** Imported dynamically, to give a clear error if `npm ci` has not been run. */
const { blankSourceFile } = await installed('ts-blank-space');
const { default: ts } = await installed('typescript');

const ROOT = fileURLToPath(new URL('..', import.meta.url));
const LIB = 'lib';
const FOLDERS = ['engine', 'grader', 'cli', 'exercises'];
/** Extra files that are needed for grading in a browser. */
const FILES = [
  'playwright.grade.config.ts', 'scripts/apt-install.mjs',
  'scripts/browser.mjs', 'scripts/say.mjs', 'scripts/serve.mjs',
];
/** The public entry points, which need type declarations. */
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

/** Maps import specifiers that resolve only in the checkout to their
 *  sources. */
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

/** Lists a folder's source files, relative to the root, with forward
 *  slashes. */
function sourcesIn(folder) {
  return readdirSync(join(ROOT, folder), { withFileTypes: true })
    .filter(({ name }) => name !== 'node_modules')
    .flatMap((entry) => {
      const path = posix.join(folder, entry.name);
      if (entry.isDirectory()) return sourcesIn(path);
      return /\.(ts|mjs)$/.test(path) ? [path] : [];
    });
}

/** Finds all module specifiers: in imports, in import types, and in `new
 *  URL('./process.ts', import.meta.url)`, which launches a module. */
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

/** Rewrites the imports in `text` to point into lib/. `source` is the syntax
 *  tree of `text`, or of the TypeScript file that `text` was made from by
 *  replacing types with spaces. */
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

/** Writes the JavaScript files. Types are replaced by spaces, so that line
 *  numbers in stack traces match the sources. */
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

/** Emits the .d.ts files and throws on compiler errors. Type checking is
 *  skipped, because it runs elsewhere and takes three times as long. */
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

/** Whether npm is building a package. npm also runs `prepare` after `npm ci`,
 *  but sets `npm_package_resolved` only when it packs a folder. */
function isPacking({ npm_lifecycle_event: event, npm_package_resolved: from }) {
  return event !== 'prepare' || from !== undefined;
}

/** Switches package.json between its packed and checkout forms:
 *  - Only the packed form has the `clusterwright` command. In a checkout, it
 *    would make `npx clusterwright` try to install the folder as a package.
 *  - Only the checkout has `prepare`, because npm warns about or rejects it in
 *    a package that does not come from a registry.
 *  - Only the checkout is `private`, so that it is not published by mistake. */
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
  // Do this last, so that a failure leaves package.json unchanged.
  writeManifest(true);
}
