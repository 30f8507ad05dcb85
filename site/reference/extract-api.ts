// Extracts the API reference with the TypeScript compiler. The reference covers
// the API available to learners (the exports of engine/realm.ts) and every type
// that those exports mention, with signatures and doc comments.
import { resolve } from 'node:path';
import ts from 'typescript';
import type { Entry, Member, Piece } from './entry.ts';
import { SERVED } from './served-kinds.ts';
import { isPrivate, pathOf, targetOf, typesMentioned }
  from './mentioned-types.ts';
import { componentProgram } from './typescript-program.ts';
import { HELD_AS, NOT_GIVEN, roomOf } from './pages.ts';
import { memberSignature, signatureOf } from './signature.ts';

const DOOR = 'engine/realm.ts';

/** Maps each symbol to its display name, such as 'keyOf' or 'v1.Pod'. */
type Names = Map<ts.Symbol, string>;

/** Returns the exports of engine/realm.ts. Namespace members get qualified
 *  names, such as 'v1.Pod'. */
function exportedNames(program: ts.Program, checker: ts.TypeChecker): Names {
  const names: Names = new Map();
  const module = checker.getSymbolAtLocation(
    program.getSourceFile(resolve(DOOR))!,
  )!;
  const spaces: [string, ts.Symbol][] = [];
  for (const symbol of checker.getExportsOfModule(module)) {
    const target = targetOf(symbol, checker);
    if (target.flags & ts.SymbolFlags.Module) {
      spaces.push([symbol.name, target]);
    } else if (!NOT_GIVEN.includes(symbol.name)) {
      names.set(target, symbol.name);
    }
  }
  for (const [space, target] of spaces) {
    for (const symbol of checker.getExportsOfModule(target)) {
      const held = targetOf(symbol, checker);
      if (!names.has(held)) names.set(held, `${space}.${symbol.name}`);
    }
  }
  return names;
}

/** Returns a symbol's main declaration, preferring a class to an interface that
 *  merges with it. */
function declarationOf(symbol: ts.Symbol): ts.Declaration {
  const all = symbol.declarations ?? [];
  return all.find(ts.isClassDeclaration) ?? all[0]!;
}

/** Adds to `names` every type that their declarations mention, directly or
 *  indirectly. */
function addMentioned(names: Names, checker: ts.TypeChecker): void {
  // Iterating over a Map also visits entries that are added during the loop.
  for (const symbol of names.keys()) {
    const mentioned = typesMentioned(declarationOf(symbol), checker);
    for (const type of mentioned.values()) {
      const isKnown = names.has(type) || NOT_GIVEN.includes(type.name);
      if (!isKnown) names.set(type, type.name);
    }
  }
}

/** Returns a symbol's doc comment as paragraphs, with wrapped lines joined. */
function wordsOf(symbol: ts.Symbol, checker: ts.TypeChecker): string[] {
  return ts.displayPartsToString(symbol.getDocumentationComment(checker))
    .split(/\n\s*\n/).map((text) => text.replace(/\s+/g, ' ').trim())
    .filter((text) => text !== '');
}

/** Maps each type name, as written in a declaration, to its reference entry. */
export type Links = ReadonlyMap<string, string>;

function linksIn(
  declaration: ts.Node, names: Names, checker: ts.TypeChecker,
): Links {
  const links = new Map<string, string>();
  for (const [text, symbol] of typesMentioned(declaration, checker)) {
    const name = names.get(symbol);
    if (name !== undefined) links.set(text, name);
  }
  return links;
}

function membersOf(
  declaration: ts.Declaration, links: Links, checker: ts.TypeChecker,
): Member[] {
  const isShown = ts.isInterfaceDeclaration(declaration)
    || ts.isClassDeclaration(declaration);
  if (!isShown) return [];
  const members: readonly ts.NamedDeclaration[] = declaration.members;
  return members.flatMap((node) => {
    const { name } = node;
    // Hide computed names such as [Symbol.iterator], which only `yield*` and
    // `for` use.
    const isHidden = name === undefined || isPrivate(node)
      || ts.isComputedPropertyName(name);
    const symbol = isHidden ? undefined : checker.getSymbolAtLocation(name);
    return symbol === undefined ? [] : [{
      name: symbol.name,
      signature: memberSignature(node, links),
      words: wordsOf(symbol, checker),
    }];
  });
}

function extendedBy(declaration: ts.Declaration, links: Links): Piece[] {
  const clauses = ts.isInterfaceDeclaration(declaration)
    ? declaration.heritageClauses ?? [] : [];
  return clauses.flatMap(({ types }) => types).map((type) => {
    const to = links.get(type.expression.getText());
    return { text: type.getText(), ...(to ? { to } : {}) };
  });
}

function kindOf(symbol: ts.Symbol, checker: ts.TypeChecker): Entry['kind'] {
  if ((symbol.flags & ts.SymbolFlags.Value) === 0) return 'type';
  const calls = checker.getTypeOfSymbol(symbol).getCallSignatures();
  const isClass = (symbol.flags & ts.SymbolFlags.Class) !== 0;
  return isClass || calls.length > 0 ? 'function' : 'value';
}

function isKind(extended: readonly Piece[]): boolean {
  return extended.some(({ text }) => (
    text === 'ApiObject' || text === 'NamespacedObject'
  ));
}

/** Returns an entry's sort rank in the API reference: objects such as `ctx`
 *  first, then functions and values, then other types. */
function rankOf({ declaredAs, kind }: Entry): number {
  const held = Object.keys(HELD_AS).indexOf(declaredAs);
  if (held >= 0) return held;
  return Object.keys(HELD_AS).length + (kind === 'type' ? 1 : 0);
}

/** Orders API types so that each kind is followed by the types that it
 *  contains, breadth first: Pod, then its spec and status, and so on. */
function byMention(entries: readonly Entry[]): ReadonlySet<Entry> {
  const byName = new Map(entries.map((entry) => [entry.name, entry]));
  const ordered = new Set<Entry>();
  for (const kind of ['v1.Pod', 'v1.Node', ...SERVED]) {
    // Iterating over a Set also visits elements that are added during the loop.
    const parts = new Set([byName.get(kind)]);
    for (const part of parts) {
      if (part === undefined || ordered.has(part)) continue;
      ordered.add(part);
      const { extended, members, signature } = part;
      const pieces = [extended, ...members.map((each) => each.signature)];
      for (const { to } of [signature, ...pieces].flat()) {
        parts.add(byName.get(to ?? ''));
      }
    }
  }
  return ordered;
}

function inReadingOrder(entries: readonly Entry[]): readonly Entry[] {
  const first = byMention(entries);
  const rest = entries.filter((entry) => !first.has(entry));
  return [...first, ...rest].sort((a, b) => rankOf(a) - rankOf(b));
}

function read(): readonly Entry[] {
  const program = componentProgram([resolve(DOOR)]);
  const checker = program.getTypeChecker();
  const names = exportedNames(program, checker);
  const exported = new Set(names.keys());
  addMentioned(names, checker);
  return inReadingOrder([...names].map(([symbol, name]): Entry => {
    const declaration = declarationOf(symbol);
    const links = linksIn(declaration, names, checker);
    const extended = extendedBy(declaration, links);
    const file = pathOf(declaration).replace(/^engine\//, '');
    return {
      name, file,
      declaredAs: symbol.name,
      room: roomOf(file, symbol.name).slug,
      kind: kindOf(symbol, checker),
      signature: signatureOf(symbol, declaration, links, checker),
      words: wordsOf(symbol, checker),
      extended,
      members: membersOf(declaration, links, checker),
      isExported: exported.has(symbol),
      isKind: isKind(extended),
    };
  }));
}

let entries: readonly Entry[] | undefined;

/** Returns all entries of the API reference. Extraction takes seconds, so the
 *  result is cached. */
export function doorEntries(): readonly Entry[] {
  return entries ??= read();
}
