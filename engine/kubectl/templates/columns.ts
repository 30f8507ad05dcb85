// Implements `-o custom-columns` and `--sort-by`, whose JSONPath expressions
// may omit the braces.
// Upstream: kubectl/pkg/cmd/get/{customcolumn,sorter}.go. The output matches
// kubectl's, except that ties keep the server's order.

import { isQuantity, milliValue } from '../../machinery/api/quantity.ts';
import { findAll } from '../../machinery/formats/json-path-evaluator.ts';
import { parseTemplate } from '../../machinery/formats/json-path.ts';
import type { Part } from '../../machinery/formats/json-path.ts';
import { UsageError } from '../errors.ts';
import { goText } from '../go-format.ts';

interface Column {
  readonly header: string;
  readonly path: readonly Part[];
}

/** Normalizes 'metadata.name' and '.metadata.name' to '{.metadata.name}'. */
function relaxed(text: string): string {
  const [, inBraces, plain]
    = /^\{\.?([^{}]+)\}$|^\.?([^{}]+)$/.exec(text) ?? [];
  if (inBraces === undefined && plain === undefined) {
    throw new UsageError("unexpected path string, expected a 'name1.name2' or "
      + "'.name1.name2' or '{name1.name2}' or '{.name1.name2}'");
  }
  return `{.${inBraces ?? plain}}`;
}

export function relaxedPath(text: string): readonly Part[] {
  return parseTemplate(relaxed(text));
}

/** Parses a column spec such as 'NAME:.metadata.name,NODE:.spec.nodeName'. */
export function columnsOf(text: string): readonly Column[] {
  if (text === '') {
    throw new UsageError('custom-columns format specified but no custom '
      + 'columns given');
  }
  return text.split(',').map((part) => {
    const colon = part.indexOf(':');
    if (colon < 0) {
      throw new UsageError(`unexpected custom-columns spec: ${part}, expected `
        + '<header>:<json-path-expr>');
    }
    return {
      header: part.slice(0, colon), path: relaxedPath(part.slice(colon + 1)),
    };
  });
}

export function cellsOf(columns: readonly Column[], object: unknown): string[] {
  return columns.map(({ path }) => {
    const values = findAll(path, object);
    const none = (values[0] ?? []).length === 0 ? ['<none>'] : [];
    return [...none, ...values.flat().map(goText)].join(',');
  });
}

/** Sorts by a path; objects without the field come first. Throws a UsageError
 *  if none has it. */
export function sortedBy<T>(
  items: readonly T[],
  field: string,
  objectOf: (item: T) => unknown,
): readonly T[] {
  const path = relaxedPath(field);
  const keyed = items.map((item) =>
    ({ item, key: findAll(path, objectOf(item))[0]?.[0] ?? undefined }));
  if (items.length > 0 && keyed.every(({ key }) => key === undefined)) {
    throw new UsageError(`couldn't find any field with path "${
      relaxed(field)}" in the list of objects`);
  }
  return keyed.sort((a, b) => compare(a.key, b.key)).map(({ item }) => item);
}

function compare(a: unknown, b: unknown): number {
  if (a === undefined || b === undefined) {
    return Number(a !== undefined) - Number(b !== undefined);
  }
  const [left, right] = [a, b].map((value) => (typeof value === 'string'
    && isQuantity(a as string) && isQuantity(b as string)
    ? milliValue(value) : value)) as [number, number];
  return left < right ? -1 : left > right ? 1 : 0;
}
