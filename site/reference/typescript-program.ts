// Creates the TypeScript programs from which the API reference is extracted.
import ts from 'typescript';

/** The options with which components are compiled: no DOM or Node types. */
const OPTIONS: ts.CompilerOptions = {
  target: ts.ScriptTarget.ES2023,
  lib: ['lib.es2023.d.ts'],
  types: [],
  module: ts.ModuleKind.ESNext,
  moduleResolution: ts.ModuleResolutionKind.Bundler,
  allowImportingTsExtensions: true,
  noEmit: true,
  strict: true,
};

const sources = new Map<string, ts.SourceFile | undefined>();

/** Creates a TypeScript program. Parsed files are cached and shared, because
 *  all programs consist mostly of the same engine files. */
export function componentProgram(
  files: readonly string[], overrides: ts.CompilerOptions = {},
): ts.Program {
  const options = { ...OPTIONS, ...overrides };
  const host = ts.createCompilerHost(options, true);
  const read = host.getSourceFile.bind(host);
  host.getSourceFile = (path, ...more) => {
    if (!sources.has(path)) sources.set(path, read(path, ...more));
    return sources.get(path);
  };
  return ts.createProgram(files, options, host);
}
