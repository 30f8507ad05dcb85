// Protobuf messages with a special JSON form, such as a Time, which is a
// string.
// Upstream: the MarshalJSON and UnmarshalJSON of these types.

import { formatDuration, parseDuration } from '../../../../engine/index.ts';

export type Fields = Readonly<Record<string, unknown>>;

/** Converts between a message's fields, each already in JSON form, and the
 *  single JSON value that represents the message. */
export interface JsonForm {
  toValue(fields: Fields): unknown;
  toFields(value: unknown): Fields;
}

const NANOS_PER_MS = 1_000_000;

/** Returns the JSON conversion for a timestamp with this many fractional
 *  digits. Go's zero time is an empty message, and is omitted from JSON. */
function time(digits: 0 | 6): JsonForm {
  return {
    toValue({ seconds, nanos = 0 }) {
      if (seconds === undefined) return undefined;
      const whole = new Date(Number(seconds) * 1_000).toISOString();
      const fraction = String(nanos).padStart(9, '0').slice(0, digits);
      return whole.replace(/\.\d+/, fraction && `.${fraction}`);
    },
    toFields(value) {
      const [, fraction = ''] = /\.(\d+)/.exec(String(value)) ?? [];
      return {
        seconds: Math.floor(Date.parse(String(value)) / 1_000),
        nanos: Number(fraction.slice(0, digits).padEnd(9, '0')),
      };
    },
  };
}

/** Returns the JSON conversion for a message whose only field holds JSON text
 *  as bytes. */
function embedded(name: string): JsonForm {
  return {
    toValue(fields) {
      const text = Buffer.from(String(fields[name] ?? ''), 'base64').toString();
      return text === '' ? undefined : JSON.parse(text) as unknown;
    },
    toFields: (value) =>
      ({ [name]: Buffer.from(JSON.stringify(value)).toString('base64') }),
  };
}

const LIST: JsonForm = {
  toValue: ({ items = [] }) => items,
  toFields: (items) => ({ items }),
};

/** Returns the JSON conversion for a message that holds either one schema, or a
 *  list of schemas in the field named by `many`. */
function schemaOr(many: string): JsonForm {
  return {
    toValue: (fields) => fields[many] ?? fields['schema'],
    toFields: (value) => ({ [Array.isArray(value) ? many : 'schema']: value }),
  };
}

/** The special JSON forms, by message name. */
export const FORMS: ReadonlyMap<string, JsonForm> = new Map<string, JsonForm>([
  ['Time', time(0)],
  ['MicroTime', time(6)],
  ['Duration', {
    toValue: ({ duration = 0 }) =>
      formatDuration(Number(duration) / NANOS_PER_MS),
    toFields: (text) => ({
      duration: Math.round((parseDuration(String(text)) ?? 0) * NANOS_PER_MS),
    }),
  }],
  ['Quantity', {
    toValue: ({ string = '0' }) => string,
    toFields: (value) => ({ string: String(value) }),
  }],
  ['IntOrString', {
    toValue: ({ type, intVal = 0, strVal = '' }) =>
      (type === 1 ? strVal : intVal),
    toFields: (value) => (typeof value === 'string'
      ? { type: 1, strVal: value } : { type: 0, intVal: value }),
  }],
  ['RawExtension', embedded('raw')],
  ['JSON', embedded('raw')],
  ['FieldsV1', embedded('Raw')],
  ['ExtraValue', LIST],
  ['Verbs', LIST],
  ['JSONSchemaPropsOrArray', schemaOr('jSONSchemas')],
  ['JSONSchemaPropsOrStringArray', schemaOr('property')],
  ['JSONSchemaPropsOrBool', {
    toValue: ({ schema, allows = false }) => schema ?? allows,
    toFields: (value) => (typeof value === 'boolean'
      ? { allows: value } : { allows: true, schema: value }),
  }],
]);
