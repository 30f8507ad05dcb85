// Uses TypeScript's type checker to find which API fields the engine reads.
import { join } from 'node:path';
import ts from 'typescript';
import { compile } from './compile.ts';
import { ROOT, walk } from './tree.ts';
import type { SourceFile } from './tree.ts';

const TYPES = 'engine/machinery/api/';
const SERVER = 'engine/control-plane/apiserver/';
/** Reading a field in these folders does not count, because their code only
 *  defaults, validates or displays it. */
const SHOWING = [
  'engine/kubectl/', 'engine/timeline/', `${SERVER}defaulting/`,
  `${SERVER}kinds/`, `${SERVER}printing/`, `${SERVER}schema/`,
  `${SERVER}validation/`,
];

/** Returns the fields that the engine reads, such as 'PodSpec.nodeName'. */
export function fieldsRead(files: readonly SourceFile[]): ReadonlySet<string> {
  const engine = files.filter(({ path }) =>
    path.startsWith('engine/') && path.endsWith('.ts'));
  const program = compile(engine);
  const checker = program.getTypeChecker();
  const read = new Set<string>();
  const note = (owner: ts.Type, name: string): void => {
    for (const type of owner.isUnion() ? owner.types : [owner]) {
      const property = checker.getPropertyOfType(type, name);
      for (const declaration of property?.declarations ?? []) {
        const parent = declaration.parent;
        const isOurs = ts.isInterfaceDeclaration(parent)
          && declaration.getSourceFile().fileName.includes(TYPES);
        if (isOurs) read.add(`${parent.name.text}.${name}`);
      }
    }
  };
  for (const { path } of engine) {
    if (SHOWING.some((folder) => path.startsWith(folder))) continue;
    const source = program.getSourceFile(join(ROOT, path));
    if (source !== undefined) walk(source, (node) => visit(node));
  }
  for (const source of program.getSourceFiles()) {
    if (source.fileName.includes(TYPES)) walk(source, (node) => inherit(node));
  }
  return read;

  /** Marks an inherited field as read if it is read on the base type. */
  function inherit(node: ts.Node): void {
    if (!ts.isInterfaceDeclaration(node)) return;
    const type = checker.getTypeAtLocation(node);
    for (const { name, declarations = [] } of type.getProperties()) {
      const owner = declarations[0]?.parent;
      if (owner === undefined || !ts.isInterfaceDeclaration(owner)) continue;
      if (!read.has(`${owner.name.text}.${name}`)) continue;
      read.add(`${node.name.text}.${name}`);
    }
  }

  function visit(node: ts.Node): void {
    if (ts.isPropertyAccessExpression(node)) {
      note(checker.getNonNullableType(
        checker.getTypeAtLocation(node.expression)), node.name.text);
    } else if (ts.isElementAccessExpression(node)) {
      const owner = checker.getNonNullableType(
        checker.getTypeAtLocation(node.expression));
      for (const key of keysOf(node.argumentExpression)) note(owner, key);
    } else if (ts.isObjectBindingPattern(node)) {
      const owner = checker.getNonNullableType(checker.getTypeAtLocation(node));
      for (const { propertyName, name, dotDotDotToken } of node.elements) {
        const key = propertyName ?? name;
        if (dotDotDotToken !== undefined) continue;
        if (ts.isIdentifier(key) || ts.isStringLiteral(key)) {
          note(owner, key.text);
        }
      }
    }
  }

  function keysOf(argument: ts.Expression): readonly string[] {
    const type = checker.getTypeAtLocation(argument);
    return (type.isUnion() ? type.types : [type])
      .flatMap((each) => (each.isStringLiteral() ? [each.value] : []));
  }
}
