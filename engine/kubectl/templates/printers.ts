// The printers for the output formats of `-o`.
// Upstream: cli-runtime/pkg/genericclioptions/print_flags.go and
// cli-runtime/pkg/printers. The output matches kubectl's, except that templates
// cannot be read from files, and template errors do not dump the whole object.

import { findAll } from '../../machinery/formats/json-path-evaluator.ts';
import { parseTemplate } from '../../machinery/formats/json-path.ts';
import { flagOf, isOn } from '../arguments.ts';
import type { Arguments } from '../arguments.ts';
import { UsageError } from '../errors.ts';
import { goJson, goText } from '../go-format.ts';
import { alignedTable } from '../table.ts';
import { yamlText } from '../yaml-serializer.ts';
import { cellsOf, columnsOf } from './columns.ts';
import { fill } from './execute-template.ts';
import { parseGoTemplate } from './go-template.ts';
import { kyaml } from './kyaml.ts';

type Items = { readonly items?: readonly object[] };

/** Formats a value as the exact output, including any trailing newline. */
export type Print = (value: object) => string;

type MakePrint = (template: string, args: Arguments) => Print;

const FORMATS: Readonly<Record<string, MakePrint>> = {
  'custom-columns': (template, args) => {
    const columns = columnsOf(template);
    const head = isOn(args, 'no-headers')
      ? [] : [columns.map(({ header }) => header)];
    return (value) => lines(alignedTable([...head,
      ...((value as Items).items ?? [value])
        .map((object) => cellsOf(columns, object))]));
  },
  'custom-columns-file': noFile,
  'go-template': goTemplate,
  'go-template-file': noFile,
  json: (_, args) => (value) => `${goJson(bare(value, args), 4)}\n`,
  jsonpath: (template) => jsonPath(template, (values) =>
    values.map(textOf).join(' ')),
  'jsonpath-as-json': (template) => jsonPath(template, (values) =>
    `${goJson(values, 4)}\n`),
  'jsonpath-file': noFile,
  kyaml: (_, args) => (value) => kyaml(bare(value, args)),
  // Nothing to print here: `kubectl get` handles `-o name` itself, because it
  // knows the resource type.
  name: () => () => '',
  template: goTemplate,
  templatefile: noFile,
  // Nothing to print here: for `-o wide`, `kubectl get` prints a table that the
  // server builds.
  wide: () => () => '',
  yaml: (_, args) => (value) => `${yamlText(bare(value, args))}\n`,
};

export interface Output {
  /** The format's name, such as 'json', or '' for the default table. */
  readonly format: string;
  readonly print: Print;
}

/** The printer for a value of -o. Throws a UsageError for an unknown one. */
export function outputOf(args: Arguments): Output {
  const template = flagOf(args, 'template');
  const given = flagOf(args, 'output') ?? (template ? 'go-template' : '');
  const [format = '', ...rest] = given.split('=');
  if (given === '') return { format, print: () => '' };
  if (!Object.hasOwn(FORMATS, format)) {
    throw new UsageError('unable to match a printer suitable for the output '
      + `format "${given}", allowed formats are: ${
        Object.keys(FORMATS).join(',')}`);
  }
  const text = rest.length > 0 ? rest.join('=') : template ?? '';
  return { format, print: FORMATS[format]!(text, args) };
}

function lines(texts: readonly string[]): string {
  return texts.map((text) => `${text}\n`).join('');
}

function noFile(): never {
  throw new UsageError('there are no files here: write the template itself, '
    + "as in -o jsonpath='{.metadata.name}'");
}

/** Removes managedFields unless --show-managed-fields asks for them. */
function bare(value: object, args: Arguments): object {
  if (isOn(args, 'show-managed-fields')) return value;
  const { items, metadata } = value as Items & { readonly metadata?: object };
  if (items !== undefined) {
    return { ...value, items: items.map((item) => bare(item, args)) };
  }
  if (metadata === undefined) return value;
  const fields = Object.entries(metadata)
    .filter(([name]) => name !== 'managedFields');
  return { ...value, metadata: Object.fromEntries(fields) };
}

function refuseNone(template: string): void {
  if (template !== '') return;
  throw new UsageError('template format specified but no template given');
}

function goTemplate(template: string): Print {
  refuseNone(template);
  const nodes = within(`error parsing template ${template}, `, () =>
    parseGoTemplate(template));
  return (value) => within(`error executing template ${
    JSON.stringify(template)}: `, () => fill(nodes, value));
}

function jsonPath(
  template: string,
  write: (values: readonly unknown[]) => string,
): Print {
  refuseNone(template);
  const parts = within(`error parsing jsonpath ${template}, `, () =>
    parseTemplate(template));
  return (value) => within(`error executing jsonpath ${
    JSON.stringify(template)}: Error executing template: `, () =>
    findAll(parts, value).map(write).join(''));
}

function textOf(value: unknown): string {
  if (value === null) return 'null';
  return typeof value === 'object' ? goJson(value) : goText(value);
}

/** Calls `run` and prefixes the message of any UsageError with `doing`. */
function within<T>(doing: string, run: () => T): T {
  try {
    return run();
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    throw new UsageError(`${doing}${error.message}`);
  }
}
