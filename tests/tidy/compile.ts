// Compiles in-memory TypeScript sources.
import { join } from 'node:path';
import ts from 'typescript';
import { ROOT } from './tree.ts';
import type { SourceFile } from './tree.ts';

const OPTIONS: ts.CompilerOptions = {
  target: ts.ScriptTarget.ES2023,
  lib: ['lib.es2023.d.ts'],
  types: [],
  module: ts.ModuleKind.NodeNext,
  moduleResolution: ts.ModuleResolutionKind.NodeNext,
  strict: true,
  noUncheckedIndexedAccess: true,
  allowImportingTsExtensions: true,
  skipLibCheck: true,
  noEmit: true,
};

/** Compiles the given sources as if they were at their paths in the
 *  repository. */
export function compile(files: readonly SourceFile[]): ts.Program {
  const texts = new Map(files.map(({ path, text }) => (
    [join(ROOT, path), text]
  )));
  const host = ts.createCompilerHost(OPTIONS);
  const readFile = host.readFile.bind(host);
  const fileExists = host.fileExists.bind(host);
  host.readFile = (path) => texts.get(path) ?? readFile(path);
  host.fileExists = (path) => texts.has(path) || fileExists(path);
  host.getSourceFile = (path, version) => {
    const text = host.readFile(path);
    if (text === undefined) return undefined;
    return ts.createSourceFile(path, text, version, true);
  };
  return ts.createProgram([...texts.keys()], OPTIONS, host);
}
