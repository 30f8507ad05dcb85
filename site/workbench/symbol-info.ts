// Formats the language service's information about a name: its signature, doc
// comment and link to the API reference.
import ts from 'typescript';
import type { DocLink, DocLinks } from '../reference/editor-links.ts';
import type { CallHelp, Told } from './language.ts';

type Parts = readonly ts.SymbolDisplayPart[] | undefined;

function textOf(parts: Parts): string {
  return ts.displayPartsToString(parts === undefined ? [] : [...parts]);
}

/** Strips TypeScript's prefixes such as '(alias) ' and the trailing import
 *  line. */
function plain(code: string): string {
  return code.replace(/^\([\w ]+\) /, '').replace(/\nimport .*$/, '');
}

/** Formats a parameter. A destructured one is named after its type: `{ metadata
 *  }: Named` becomes `named: Named`. */
function parameterText(parts: Parts): string {
  return textOf(parts).replace(/^\{[^]*\}(\??: )(\w)(\w*)/, (
    _all, mark: string, first: string, rest: string,
  ) => `${first.toLowerCase()}${rest}${mark}${first}${rest}`);
}

type Found = Pick<DocLink, 'href' | 'signature'>;

function placeOf(
  symbol: ts.Symbol | undefined, places: DocLinks,
): Found | undefined {
  for (const declaration of symbol?.declarations ?? []) {
    const { fileName } = declaration.getSourceFile();
    const own = places[`${fileName} ${symbol!.name}`];
    const { parent } = declaration;
    const isMember = parent !== undefined
      && (ts.isInterfaceDeclaration(parent) || ts.isClassDeclaration(parent));
    const type = isMember
      ? places[`${fileName} ${parent.name?.text}`] : undefined;
    if (type !== undefined) return { href: type.members + symbol!.name };
    if (own !== undefined) return own;
  }
  return undefined;
}

export function told(
  info: { readonly displayParts?: Parts; readonly documentation?: Parts },
  symbol: ts.Symbol | undefined,
  places: DocLinks,
): Told {
  const place = placeOf(symbol, places);
  return {
    code: place?.signature ?? plain(textOf(info.displayParts)),
    text: textOf(info.documentation),
    ...(place ? { href: place.href } : {}),
  };
}

/** Splits a call's signature into the active parameter and the text around
 *  it. */
export function callHelp(
  help: ts.SignatureHelpItems | undefined,
): CallHelp | undefined {
  const item = help?.items[help.selectedItemIndex];
  if (help === undefined || item === undefined) return undefined;
  const names = item.parameters.map(({ displayParts }) => (
    parameterText(displayParts)
  ));
  const last = item.isVariadic ? names.length - 1 : help.argumentIndex;
  const index = Math.min(help.argumentIndex, last);
  const separator = textOf(item.separatorDisplayParts);
  const before = names.slice(0, index).map((name) => name + separator);
  const after = names.slice(index + 1).map((name) => separator + name);
  return {
    at: help.applicableSpan.start,
    before: textOf(item.prefixDisplayParts) + before.join(''),
    parameter: names[index] ?? '',
    after: after.join('') + textOf(item.suffixDisplayParts),
    text: textOf(item.documentation),
  };
}
