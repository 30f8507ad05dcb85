// Decodes a value against a field schema. As in upstream's strict decoder, an
// unknown field is an error.
// Upstream: apimachinery/pkg/runtime/serializer/json. The message for an
// unknown field matches upstream's, and adds a hint if only the capitalization
// is wrong. Other errors have their own wording.

import type { FieldSchema, FieldType } from './schema.ts';

/** Returns the value without its null fields, which count as absent. Throws a
 *  readable Error if it is invalid. */
export function decoded(value: unknown, fields: FieldSchema): unknown {
  const unknown: string[] = [];
  const result = read(value, fields, '', unknown);
  if (unknown.length === 0) return result;
  throw new Error(`strict decoding error: ${unknown.join(', ')}`);
}

function read(
  value: unknown,
  form: FieldType,
  path: string,
  unknown: string[],
): unknown {
  if (typeof form === 'string') {
    if (FITS[form](value)) return value;
    throw new Error(`expected ${path} as ${WORDS[form]}, found ${
      JSON.stringify(value)}`);
  }
  const isList = Array.isArray(value);
  if (typeof value !== 'object' || value === null
    || isList !== isListForm(form)) {
    throw new Error(`expected ${path === '' ? 'the configuration' : path} as ${
      isListForm(form) ? 'a list' : 'fields with values'}, found ${
      JSON.stringify(value)}`);
  }
  if (isListForm(form)) {
    return (value as readonly unknown[]).map((each, i) =>
      read(each, form[0], `${path}[${i}]`, unknown));
  }
  const found: Record<string, unknown> = {};
  for (const [name, inner] of Object.entries(value)) {
    const at = path === '' ? name : `${path}.${name}`;
    const known = Object.hasOwn(form, name) ? form[name] : undefined;
    if (known === undefined) unknown.push(unknownField(at, name, form));
    else if (inner !== null) found[name] = read(inner, known, at, unknown);
  }
  return found;
}

function isListForm(form: FieldType): form is readonly [FieldType] {
  return Array.isArray(form);
}

const WORDS: Readonly<Record<FieldType & string, string>> = {
  text: 'text', whole: 'a whole number of 32 bits', number: 'a number',
  flag: 'true or false', anything: 'anything',
};

/** The largest int32. */
const WHOLE_MAX = 2 ** 31 - 1;

const FITS: Readonly<
  Record<FieldType & string, (value: unknown) => boolean>
> = {
  text: (value) => typeof value === 'string',
  whole: (value) => Number.isInteger(value)
    && Math.abs(value as number) <= WHOLE_MAX,
  number: (value) => typeof value === 'number',
  flag: (value) => typeof value === 'boolean',
  anything: () => true,
};

function unknownField(at: string, name: string, fields: FieldSchema): string {
  const meant = sameLetters(name, Object.keys(fields));
  return `unknown field "${at}"${
    meant === undefined ? '' : ` (it is written ${meant})`}`;
}

/** Finds the known name that equals `name` when case is ignored. */
export function sameLetters(
  name: string,
  known: Iterable<string>,
): string | undefined {
  return [...known].find((each) => each.toLowerCase() === name.toLowerCase());
}
