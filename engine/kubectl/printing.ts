// Objects as YAML, JSON or names, for verbs that write; get knows more forms.
// Upstream: cli-runtime/pkg/printers. Same text.

import type { ApiObject } from '../machinery/api/meta.ts';
import { UsageError } from './errors.ts';
import { goJson } from './go-format.ts';
import { yamlText } from './yaml-serializer.ts';

const FORMATS = ['json', 'name', 'yaml'];

/** Throws if nobody knows how to print so; '' is fine. */
export function refuseUnknownFormat(format: string, more: string[]): void {
  const known = [...FORMATS, ...more].sort();
  if (format === '' || known.includes(format)) return;
  throw new UsageError('unable to match a printer suitable for the output '
    + `format "${format}", allowed formats are: ${known.join(',')}`);
}

/** Lines; `format` is 'json' or 'yaml'. */
export function printed(value: object, format: string): string[] {
  const text = format === 'json' ? goJson(value, 4) : yamlText(value);
  return text.split('\n');
}

/** What a list of objects is printed as. */
export function listOf(items: readonly ApiObject[]): object {
  return {
    apiVersion: 'v1', items, kind: 'List', metadata: { resourceVersion: '' },
  };
}
