// Builds table output for a custom resource from its CRD's
// additionalPrinterColumns.
// Upstream: apiextensions-apiserver/pkg/registry/customresource/tableconvertor.
// The cells match upstream's.

import type { CustomResourceColumnDefinition }
  from '../../../machinery/api/apiextensionsv1.ts';
import { findAll } from '../../../machinery/formats/json-path-evaluator.ts';
import { parseTemplate } from '../../../machinery/formats/json-path.ts';
import type { Part } from '../../../machinery/formats/json-path.ts';
import { UsageError } from '../../../machinery/base/usage-error.ts';
import type { Millis } from '../../../kernel/time.ts';
import { age, columns } from '../printing/index.ts';
import type { Cell, Printer } from '../printing/index.ts';

/** The default column for a CRD that defines no printer columns. */
const AGE: readonly CustomResourceColumnDefinition[] = [
  { name: 'Age', type: 'date', jsonPath: '.metadata.creationTimestamp' },
];

export function customPrinter(
  given: readonly CustomResourceColumnDefinition[] = [],
): Printer {
  const own = given.length === 0 ? AGE : given;
  const paths = own.map(({ jsonPath }) => partsOf(jsonPath));
  return {
    columns: [...columns('Name'), ...own.map((column) => ({
      name: column.name,
      type: column.type,
      format: column.format ?? '',
      description: column.description
        ?? 'Custom resource definition column (in JSONPath format): '
          + column.jsonPath,
      priority: column.priority ?? 0,
    }))],
    cells: (object, now) => [
      object.metadata.name,
      ...own.map(({ type }, index) =>
        cellOf(valueAt(object, paths[index]!), type, now)),
    ],
  };
}

/** Parses a column's JSONPath. An invalid path yields no parts, so the column's
 *  cells are empty. */
function partsOf(jsonPath: string): readonly Part[] {
  return orNothing(() => parseTemplate(`{${jsonPath}}`)) ?? [];
}

/** Evaluates a JSONPath and returns the first match. */
function valueAt(object: object, parts: readonly Part[]): unknown {
  return orNothing(() => findAll(parts, object))?.[0]?.[0];
}

function orNothing<T>(run: () => T): T | undefined {
  try {
    return run();
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return undefined;
  }
}

function cellOf(value: unknown, type: string, now: Millis): Cell {
  if (value === undefined || value === null) return null;
  switch (type) {
    case 'string':
      return typeof value === 'object' ? JSON.stringify(value) : String(value);
    case 'integer':
      return typeof value === 'number' ? Math.trunc(value) : null;
    case 'number': return typeof value === 'number' ? value : null;
    case 'boolean': return typeof value === 'boolean' ? value : null;
    case 'date': {
      if (typeof value !== 'string') return null;
      return /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d/.test(value)
        ? age(value, now) : '<invalid>';
    }
    default: return null;
  }
}
