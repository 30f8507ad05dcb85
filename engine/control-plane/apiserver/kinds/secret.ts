// The Secret kind: like a ConfigMap, but for confidential data.
// Upstream: pkg/registry/core/secret, ValidateSecret of
// pkg/apis/core/validation and the conversion of stringData. The behavior
// matches upstream's, except that the contents of Docker registry credentials
// are not parsed.

import { toBase64 } from '../../../machinery/api/base64.ts';
import { isEqual } from '../../../machinery/api/equal.ts';
import { configMapKey } from '../../../machinery/api/names.ts';
import { secrets } from '../../../machinery/api/resource.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import { change } from '../defaulting/index.ts';
import { age, columns } from '../printing/index.ts';
import { immutable } from '../validation/checks.ts';
import type { Place } from '../validation/place.ts';
import { defineKind } from './kind.ts';

const DATA_MAX = 1024 * 1024;
const ACCOUNT_NAME = 'kubernetes.io/service-account.name';

/** The data keys that each Secret type requires. */
const KEYS: ReadonlyMap<string, readonly string[]> = new Map([
  ['kubernetes.io/dockercfg', ['.dockercfg']],
  ['kubernetes.io/dockerconfigjson', ['.dockerconfigjson']],
  ['kubernetes.io/ssh-auth', ['ssh-privatekey']],
  ['kubernetes.io/tls', ['tls.crt', 'tls.key']],
]);

export const secret = defineKind<v1.Secret>({
  resource: secrets,
  structs: `
Secret: metadata !ObjectMeta, immutable *bool, data {}bytes,
  stringData {}string, type SecretType
`,
  defaulting: {
    fields: { Secret: { type: 'Opaque' } },
    finishes: { Secret: withStringData },
  },
  validation: {
    updateFirst: checkKept, isMetaRepeated: true, body: checkSecret,
  },
  printer: {
    columns: columns('Name', 'Type', 'Data', 'Age'),
    cells: ({ metadata, type = '', data = {} }, now) => [
      metadata.name,
      type,
      Object.keys(data).length,
      age(metadata.creationTimestamp, now),
    ],
  },
  selectableFields: ['type'],
});

/** Base64-encodes stringData into data. stringData itself is never stored. */
function withStringData(filled: v1.Secret): v1.Secret {
  const { stringData } = filled;
  if (stringData === undefined) return filled;
  const data = new Map(Object.entries(filled.data ?? {}));
  for (const [key, text] of Object.entries(stringData)) {
    data.set(key, toBase64(text));
  }
  const sorted = [...data].sort(([a], [b]) => (a < b ? -1 : 1));
  return change('Secret', filled, {
    data: Object.fromEntries(sorted), stringData: undefined,
  });
}

function checkSecret(
  { metadata, data = {}, type = '' }: v1.Secret,
  at: Place,
): void {
  const place = at.at('data');
  let size = 0;
  for (const [key, value] of Object.entries(data)) {
    place.item(key).name(key, configMapKey);
    size += Math.floor(value.length * 3 / 4);
  }
  if (size > DATA_MAX) place.tooLong(DATA_MAX);
  if (type === 'kubernetes.io/service-account-token') {
    if (metadata.annotations?.[ACCOUNT_NAME]) return;
    at.at('metadata').at('annotations').item(ACCOUNT_NAME).required();
  } else if (type === 'kubernetes.io/basic-auth') {
    if (data.username !== undefined || data.password !== undefined) return;
    for (const key of ['username', 'password']) place.item(key).required();
  } else {
    for (const key of KEYS.get(type) ?? []) {
      if (!Object.hasOwn(data, key)) place.item(key).required();
    }
  }
}

function checkKept(object: v1.Secret, old: v1.Secret, at: Place): void {
  immutable(object.type, old.type, at.at('type'));
  if (old.immutable !== true) return;
  for (const field of ['immutable', 'data'] as const) {
    if (isEqual(object[field], old[field])) continue;
    at.at(field).forbidden('field is immutable when `immutable` is set');
  }
}
