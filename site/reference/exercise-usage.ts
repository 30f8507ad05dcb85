// Finds the API reference entries that an exercise needs, by resolving the
// identifiers in its contract.ts and solution.ts with the TypeScript compiler.
import { resolve } from 'node:path';
import ts from 'typescript';
import { doorEntries } from './extract-api.ts';
import { memberName } from './entry.ts';
import type { Entry } from './entry.ts';
import { SERVED } from './served-kinds.ts';
import { pathOf, targetOf } from './mentioned-types.ts';
import { componentProgram } from './typescript-program.ts';
import { HELD_AS } from './pages.ts';

/** Maps declaration keys such as 'machinery/api/key.ts keyOf' to display names
 *  such as 'keyOf'. Includes members. */
function knownNames(): ReadonlyMap<string, string> {
  return new Map(doorEntries().flatMap((entry) => {
    const { file, declaredAs, name, members } = entry;
    return [
      [`${file} ${declaredAs}`, name] as const,
      ...members.map((member) => [
        `${file} ${declaredAs}.${member.name}`, memberName(entry, member.name),
      ] as const),
    ];
  }));
}

/** Returns a declaration's key: 'FILE NAME', or 'FILE TYPE.NAME' for a
 *  member. */
function keyOf(declaration: ts.Declaration): string {
  const { name, parent } = declaration as ts.NamedDeclaration;
  const own = name?.getText() ?? '';
  // The compiler counts a whole source file as a declaration; it has no parent.
  const isMember = parent !== undefined
    && (ts.isInterfaceDeclaration(parent) || ts.isClassDeclaration(parent));
  const file = pathOf(declaration).replace(/^engine\//, '');
  return `${file} ${isMember ? `${parent.name?.text}.` : ''}${own}`;
}

/** Resolves an identifier to its symbol. In `{ clock } = ctx`, that is the
 *  `clock` property of ctx. */
function symbolAt(
  node: ts.Identifier, checker: ts.TypeChecker,
): ts.Symbol | undefined {
  const { parent } = node;
  const isTaken = ts.isBindingElement(parent)
    && ts.isObjectBindingPattern(parent.parent)
    && (parent.propertyName ?? parent.name) === node;
  if (isTaken) {
    return checker.getTypeAtLocation(parent.parent).getProperty(node.text);
  }
  const symbol = checker.getSymbolAtLocation(node);
  return symbol && targetOf(symbol, checker);
}

function namesUsedIn(
  source: ts.SourceFile, checker: ts.TypeChecker,
  known: ReadonlyMap<string, string>,
): Set<string> {
  const found = new Set<string>();
  const look = (node: ts.Node): void => {
    // Skip imports, so that unused ones do not count.
    if (ts.isImportDeclaration(node)) return;
    const symbol = ts.isIdentifier(node) ? symbolAt(node, checker) : undefined;
    for (const declaration of symbol?.declarations ?? []) {
      const name = known.get(keyOf(declaration));
      if (name !== undefined) found.add(name);
    }
    ts.forEachChild(node, look);
  };
  look(source);
  return found;
}

/** Returns true if a reference entry deserves a link. A type nested in a
 *  Kubernetes kind does not, because readers can find it from the kind's
 *  entry. */
function isLookedUp(entry: Entry): boolean {
  const { name, kind, declaredAs } = entry;
  return kind !== 'type' || SERVED.has(name)
    || HELD_AS[declaredAs] !== undefined;
}

/** Returns the API reference names that an exercise page may link to, in the
 *  reference's order. */
function orderedNames(): string[] {
  return doorEntries().filter(isLookedUp).flatMap((entry) => {
    const { name, declaredAs, members } = entry;
    return HELD_AS[declaredAs] === undefined ? [name]
      : members.map((member) => memberName(entry, member.name));
  });
}

type Uses = ReadonlyMap<string, readonly string[]>;

let uses: Uses | undefined;

/** Returns the API reference names that each exercise uses. All exercise
 *  folders are analyzed on the first call, and the result is cached. */
export function namesUsed(folders: readonly string[]): Uses {
  return uses ??= read(folders);
}

function read(folders: readonly string[]): Uses {
  const files = folders.map((folder) => (
    ['contract.ts', 'solution.ts'].map((name) => resolve(folder, name))
  ));
  const program = componentProgram(files.flat());
  const checker = program.getTypeChecker();
  const known = knownNames();
  const order = orderedNames();
  return new Map(folders.map((folder, index) => {
    const used = new Set(files[index]!.flatMap((file) => {
      const source = program.getSourceFile(file);
      return source ? [...namesUsedIn(source, checker, known)] : [];
    }));
    return [folder, order.filter((name) => used.has(name))];
  }));
}
