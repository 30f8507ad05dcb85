// Formats signatures for the API reference. They follow the source, but omit
// `readonly` and bodies, and give destructured parameters a name.
import ts from 'typescript';
import type { Links } from './extract-api.ts';
import type { Piece } from './entry.ts';

const COLUMNS_MAX = 64;

/** Splits text into fragments, with a link on each known type name. */
function linked(text: string, links: Links): Piece[] {
  return text.split(/([A-Za-z_$][\w$]*(?:\.[A-Z]\w*)?)/)
    .filter((part) => part !== '').map((part) => {
      const to = links.get(part);
      return { text: part, ...(to ? { to } : {}) };
    });
}

/** Returns a syntax node's source text on one line, without comments. */
function plain(node: ts.Node): string {
  return node.getText()
    .replace(/\/\*[\s\S]*?\*\/|\/\/.*$/gm, '')
    .replace(/\s+/g, ' ')
    .replace(/\breadonly (?=[\w$]+\??:)/g, '')
    .replace(/^\| /, '')
    // Drop type brands, which only keep string types apart and are never
    // written by users.
    .replace(/ & \{ readonly \[brand\][^}]*\}/g, '')
    .replace(/; \}/g, ' }');
}

/** Returns a parameter's name. A destructured one is named after its type: `{
 *  metadata }: Named` becomes `named`. */
function parameterName({ name, type }: ts.ParameterDeclaration): string {
  if (ts.isIdentifier(name)) return name.text;
  const isNamed = type && ts.isTypeReferenceNode(type)
    && ts.isIdentifier(type.typeName);
  if (!isNamed) return 'object';
  const { text } = type.typeName;
  return text[0]!.toLowerCase() + text.slice(1);
}

function parameterText(parameter: ts.ParameterDeclaration): string {
  const { type, questionToken, initializer } = parameter;
  const mark = questionToken || initializer ? '?' : '';
  const typeText = type === undefined ? '' : `: ${plain(type)}`;
  return `${parameterName(parameter)}${mark}${typeText}`;
}

function genericText(
  { typeParameters }: { readonly typeParameters?: ts.NodeArray<ts.Node> },
): string {
  return typeParameters === undefined ? ''
    : `<${typeParameters.map(plain).join(', ')}>`;
}

/** Formats a call signature on one line if it fits, or else with one parameter
 *  per line. */
function callText(
  name: string, node: ts.SignatureDeclaration, arrow = ': ',
): string {
  const parameters = node.parameters.map(parameterText);
  const result = node.type === undefined ? '' : arrow + plain(node.type);
  const head = name + genericText(node);
  const line = `${head}(${parameters.join(', ')})${result}`;
  if (line.length <= COLUMNS_MAX || parameters.length === 0) return line;
  const rows = parameters.map((each) => `  ${each},\n`).join('');
  return `${head}(\n${rows})${result}`;
}

/** Formats a type alias. A long union gets one member per line. */
function aliasText(name: string, type: ts.TypeNode): string {
  const line = `${name} = ${plain(type)}`;
  if (line.length <= COLUMNS_MAX || !ts.isUnionTypeNode(type)) return line;
  return `${name} =${type.types.map((each) => `\n  | ${plain(each)}`)
    .join('')}`;
}

function functionIn(node: ts.Node): ts.SignatureDeclaration | undefined {
  if (ts.isFunctionDeclaration(node)) return node;
  const made = ts.isVariableDeclaration(node) ? node.initializer : undefined;
  return made && ts.isArrowFunction(made) ? made : undefined;
}

function constructorText(node: ts.ClassDeclaration): string {
  const made = node.members.find(ts.isConstructorDeclaration);
  const name = node.name?.text ?? '';
  return made === undefined ? name : `new ${callText(name, made)}`;
}

/** Returns a declaration's signature, with its types linked. */
export function signatureOf(
  symbol: ts.Symbol,
  declaration: ts.Declaration,
  links: Links,
  checker: ts.TypeChecker,
): Piece[] {
  const { name } = symbol;
  const node = functionIn(declaration);
  if (node?.type !== undefined) return linked(callText(name, node), links);
  if (ts.isClassDeclaration(declaration)) {
    return linked(constructorText(declaration), links);
  }
  if (ts.isTypeAliasDeclaration(declaration)) {
    const head = name + genericText(declaration);
    return linked(aliasText(head, declaration.type), links);
  }
  if (ts.isInterfaceDeclaration(declaration)) {
    return linked(name + genericText(declaration), links);
  }
  // The source has no type annotation, so use the inferred type.
  const type = checker.getTypeOfSymbol(symbol);
  const [call] = type.getCallSignatures();
  return linked(call === undefined
    ? `${name}: ${checker.typeToString(type, declaration)}`
    : name + checker.signatureToString(call, declaration), links);
}

export function memberSignature(node: ts.Node, links: Links): Piece[] {
  if (ts.isMethodSignature(node) || ts.isMethodDeclaration(node)) {
    return linked(callText(node.name.getText(), node), links);
  }
  const isField = ts.isPropertySignature(node)
    || ts.isPropertyDeclaration(node) || ts.isGetAccessor(node);
  if (!isField || node.type === undefined) return [];
  const { name, type } = node;
  const mark = 'questionToken' in node && node.questionToken ? '?' : '';
  const text = name.getText() + mark;
  return linked(ts.isFunctionTypeNode(type)
    ? callText(`${text}: `, type, ' => ') : `${text}: ${plain(type)}`, links);
}
