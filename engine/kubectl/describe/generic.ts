// The fallback describer: prints every field, with its name split into words.
// Upstream: pkg/describe genericDescriber and smartLabelFor. The output matches
// kubectl's.

import { apiVersionOf } from '../../machinery/api/resource.ts';
import type { Resource } from '../../machinery/api/resource.ts';
import type { Describer } from './describer.ts';
import { writeLabels, writeName } from './format-values.ts';
import type { TabWriter } from './tab-writer.ts';

const SHOWN_ABOVE = ['managedFields', 'name', 'namespace', 'labels',
  'annotations'];
const ACRONYMS = ['API', 'URL', 'UID', 'GUID'];

type Fields = Readonly<Record<string, unknown>>;

export function genericDescriber(resource: Resource): Describer {
  return {
    write(sheet, object) {
      writeName(sheet, object);
      writeLabels(sheet, object);
      const metadata = Object.fromEntries(Object.entries(object.metadata)
        .filter(([name]) => !SHOWN_ABOVE.includes(name)));
      const { kind } = resource;
      const apiVersion = apiVersionOf(resource);
      writeFields(sheet, { ...object, apiVersion, kind, metadata }, 0);
    },
  };
}

function writeFields(sheet: TabWriter, fields: Fields, level: number): void {
  for (const name of Object.keys(fields).sort()) {
    const value = fields[name];
    const title = `${words(name)}:`;
    if (typeof value !== 'object' || value === null) {
      sheet.line(level, title, value ?? '<nil>');
      continue;
    }
    sheet.line(level, title);
    if (!Array.isArray(value)) {
      writeFields(sheet, value as Fields, level + 1);
      continue;
    }
    for (const item of value as readonly unknown[]) {
      const isPlain = typeof item !== 'object' || item === null;
      if (isPlain) sheet.line(level + 1, item);
      else writeFields(sheet, item as Fields, level + 1);
    }
  }
}

/** Turns a field name into a label: 'leaseDurationSeconds' becomes 'Lease
 *  Duration Seconds', and 'podIPs' becomes 'Pod IPs'. */
function words(name: string): string {
  if (!/^[A-Za-z-]+$/.test(name)) return name;
  const parts = name.match(/[A-Z]+s?(?![a-z])|[A-Z]?[a-z]+|-/g) ?? [name];
  return parts.map((part) => {
    const upper = part.toUpperCase();
    if (ACRONYMS.includes(upper)) return upper;
    return part === part.toLowerCase()
      ? `${upper.slice(0, 1)}${part.slice(1)}` : part;
  }).join(' ');
}
