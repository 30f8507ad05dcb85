// Reads a component's sources with the compiler, for the reference.
import ts from 'typescript';

/** As a component is compiled: without the DOM and Node. */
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

/** Programs share what they have read: the engine is most of each. */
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
