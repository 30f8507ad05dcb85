// Kustomize's configMapGenerator and secretGenerator.
// Upstream: kustomize ConfigMapGenerator, SecretGenerator and api/hasher. The
// objects and hashes match upstream's.

import { toBase64 } from '../../machinery/api/base64.ts';
import { UsageError } from '../errors.ts';
import { isMap } from '../patches/json.ts';
import type { Json } from '../patches/json.ts';
import { sorted } from '../sorted.ts';
import { itemOf, kindOf, textAt } from './build-item.ts';
import type { BuildItem } from './build-item.ts';
import { listAt, textsAt } from './kustomization.ts';
import type { Kustomization } from './kustomization.ts';
import { sha256 } from '../../machinery/formats/sha256.ts';

export function generated(
  place: Kustomization,
  before: readonly BuildItem[],
): readonly BuildItem[] {
  let items = before;
  for (const [field, kind] of [['configMapGenerator', 'ConfigMap'],
    ['secretGenerator', 'Secret']] as const) {
    for (const given of listAt(place.kustomization, field)) {
      if (isMap(given)) items = withOne(place, items, kind, given);
    }
  }
  return items;
}

/** Runs one generator. Its `behavior` (create, merge or replace) decides what
 *  happens if the object already exists. */
function withOne(
  place: Kustomization,
  items: readonly BuildItem[],
  kind: string,
  given: Json,
): readonly BuildItem[] {
  const made = objectOf(place, kind, given);
  const name = textAt(given, 'name');
  const old = items.find((item) =>
    kindOf(item) === kind && item.names.includes(name));
  const behavior = textAt(given, 'behavior') || 'create';
  if ((old !== undefined) === (behavior === 'create')) {
    throw new UsageError(old === undefined
      ? `id ${kind}.v1.[noGrp]/${name}.[noNs] does not exist; cannot merge or `
        + 'replace'
      : `may not add resource with an already registered id: ${kind
      }.v1.[noGrp]/${name}.[noNs]`);
  }
  const options = {
    ...mapAt(place.kustomization, 'generatorOptions'),
    ...mapAt(given, 'options'),
  };
  const isHashed = options['disableNameSuffixHash'] !== true;
  if (old === undefined) return [...items, itemOf(made, isHashed)];
  const data = behavior === 'merge'
    ? { ...mapAt(old.object, 'data'), ...mapAt(made, 'data') }
    : mapAt(made, 'data');
  const object = { ...old.object, data };
  return items.map((item) => (item === old ? { ...old, object } : item));
}

function mapAt(value: Json, key: string): Json {
  const found = value[key];
  return isMap(found) ? found : {};
}

function objectOf(place: Kustomization, kind: string, given: Json): Json {
  const isSecret = kind === 'Secret';
  const data = Object.fromEntries(pairsOf(place, given).map(([key, value]) =>
    [key, isSecret ? toBase64(value) : value]));
  const options = {
    ...mapAt(place.kustomization, 'generatorOptions'),
    ...mapAt(given, 'options'),
  };
  const { labels, annotations } = options as {
    readonly labels?: Json; readonly annotations?: Json;
  };
  const namespace = textAt(given, 'namespace');
  return {
    apiVersion: 'v1',
    kind,
    metadata: {
      name: textAt(given, 'name'),
      ...(namespace === '' ? {} : { namespace }),
      ...(labels === undefined ? {} : { labels }),
      ...(annotations === undefined ? {} : { annotations }),
    },
    ...(Object.keys(data).length === 0 ? {} : { data }),
    ...(isSecret ? { type: textAt(given, 'type') || 'Opaque' } : {}),
  };
}

type Pair = readonly [string, string];

function pairsOf({ read }: Kustomization, given: Json): readonly Pair[] {
  const lines = [...textsAt(given, 'envs'), ...textsAt(given, 'env')]
    .flatMap((path) => read(path).split(/\r?\n/))
    .filter((line) => line.trim() !== '' && !line.startsWith('#'));
  return [
    ...lines.map((line) => splitPair(line, line)),
    ...textsAt(given, 'files').map((source): Pair => {
      const equals = source.indexOf('=');
      const path = source.slice(equals + 1);
      const name = path.slice(path.lastIndexOf('/') + 1);
      return [equals < 0 ? name : source.slice(0, equals), read(path)];
    }),
    ...textsAt(given, 'literals').map((source): Pair => {
      const [key, value] = splitPair(source, `literal source ${source}`);
      return [key, value.replace(/^(["'])(.*)\1$/s, '$2')];
    }),
  ];
}

function splitPair(text: string, what: string): Pair {
  const equals = text.indexOf('=');
  if (equals > 0) return [text.slice(0, equals), text.slice(equals + 1)];
  throw new UsageError(`invalid ${what}, expected key=value`);
}

const LETTERS: Readonly<Record<string, string>> = {
  0: 'g', 1: 'h', 3: 'k', a: 'm', e: 't',
};

/** Computes the hash suffix for the name of a generated ConfigMap or Secret.
 *  New content gives a new name, which causes the Pods that use the object to
 *  be replaced. */
export function hashOf({ object }: BuildItem): string {
  const { kind, data = '', type } = object;
  const whole = kind === 'Secret' ? { data, kind, name: '', type }
    : { data, kind, name: '' };
  const text = JSON.stringify(sorted(whole))
    .replace(/[<>&\u2028\u2029]/g, (letter) =>
      `\\u${letter.charCodeAt(0).toString(16).padStart(4, '0')}`);
  return sha256(text).slice(0, 10)
    .replace(/[013ae]/g, (digit) => LETTERS[digit]!);
}
