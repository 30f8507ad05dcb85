// Extracts the API reference's examples. Each example is a method in examples/,
// which a test runs. The reference pages show the method's body.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';

const FOLDER = 'examples';

export interface ExampleText {
  /** The name that the example demonstrates, such as 'ctx.log'. */
  readonly name: string;
  readonly lines: readonly string[];
  /** The variables that the example uses besides `ctx`, such as 'pod' or
   *  'queue'. */
  readonly given: readonly string[];
  /** The expected ctx.log output in order, taken from the example's
   *  comments. */
  readonly says: readonly string[];
}

function dedented(text: string): string[] {
  const lines = text.split('\n').filter((line) => line.trim() !== '');
  const depth = Math.min(...lines.map((line) => line.search(/\S/)));
  return lines.map((line) => line.slice(depth));
}

function exampleOf(method: ts.MethodDeclaration): ExampleText {
  const body = method.body!;
  const text = body.getText().slice(1, -1);
  const given = method.parameters[1]?.name;
  const lines = dedented(text);
  return {
    name: (method.name as ts.Identifier | ts.StringLiteral).text,
    lines,
    given: given && ts.isObjectBindingPattern(given)
      ? given.elements.map(({ name, propertyName }) => (
        (propertyName ?? name).getText()
      )) : [],
    says: lines.flatMap((line) => / ?\/\/ (.*)$/.exec(line)?.[1] ?? []),
  };
}

function readFile(path: string): ExampleText[] {
  const source = ts.createSourceFile(
    path, readFileSync(path, 'utf8'), ts.ScriptTarget.ES2023, true,
  );
  const found: ExampleText[] = [];
  ts.forEachChild(source, function look(node) {
    if (ts.isMethodDeclaration(node)) found.push(exampleOf(node));
    else ts.forEachChild(node, look);
  });
  return found;
}

let examples: readonly ExampleText[] | undefined;

export function exampleTexts(): readonly ExampleText[] {
  return examples ??= readdirSync(FOLDER).sort()
    .filter((name) => name.endsWith('.ts'))
    .flatMap((name) => readFile(join(FOLDER, name)));
}

/** Returns the example for an API name. A type that has no example of its own
 *  gets an example that mentions the type. */
export function exampleFor(name: string): ExampleText | undefined {
  const all = exampleTexts();
  const own = all.find((example) => example.name === name);
  const word = new RegExp(`(?<![\\w.])${name.replace('.', '\\.')}(?!\\w)`);
  const isType = /^(\w+\.)?[A-Z]/.test(name);
  return own ?? (isType ? all.find(({ lines }) => (
    lines.some((line) => word.test(line.replace(/\/\/ .*$/, '')))
  )) : undefined);
}
