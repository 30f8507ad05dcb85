// Converts one parsed YAML document to JSON, as kubectl does.
// Upstream: go.yaml.in/yaml/v2 decode.go and sigs.k8s.io/yaml. The values match
// kubectl's. If a key is repeated, the last value wins, even if one of them
// comes from a merge key (`<<`). Upstream limits alias expansion by a ratio,
// whereas this reader limits the total number of values.

import { isAlias, isMap, isScalar, isSeq, Scalar } from 'yaml';
import type { Alias, YAMLMap, YAMLSeq } from 'yaml';
import { wellFormed } from '../../machinery/base/well-formed-string.ts';
import { plainValue } from './plain-scalar.ts';

/** A YAML document is invalid. The message matches kubectl's. */
export class YamlProblem extends Error {
  override readonly name = 'YamlProblem';
}

/** The most values that a document may hold once its aliases are expanded. */
const VALUES_MAX = 1_000_000;

interface Anchored {
  readonly value: unknown;
  /** The number of values in the anchored node, counting the node itself. */
  readonly size: number;
}

type Entries = Map<string, unknown>;

export class YamlReader {
  readonly #anchors = new Map<string, Anchored | 'open'>();
  /** Collects the keys that appear twice in the same map. */
  readonly #repeated: string[];
  #size = 0;

  constructor(repeated: string[]) {
    this.#repeated = repeated;
  }

  read(node: unknown): unknown {
    this.#count(1);
    if (isAlias(node)) return this.#aliased(node);
    const anchor = (node as { anchor?: string } | null)?.anchor;
    if (anchor === undefined) return this.#value(node);
    const before = this.#size;
    this.#anchors.set(anchor, 'open');
    const value = this.#value(node);
    this.#anchors.set(anchor, { value, size: this.#size - before });
    return value;
  }

  #count(values: number): void {
    this.#size += values;
    if (this.#size <= VALUES_MAX) return;
    throw new YamlProblem(`yaml: document contains excessive aliasing: more `
      + `than ${VALUES_MAX} values`);
  }

  #aliased({ source }: Alias): unknown {
    const found = this.#anchors.get(source);
    if (found === undefined) {
      throw new YamlProblem(`yaml: unknown anchor '${source}' referenced`);
    }
    if (found === 'open') {
      throw new YamlProblem(`yaml: anchor '${source}' value contains itself`);
    }
    this.#count(found.size);
    return found.value;
  }

  #value(node: unknown): unknown {
    if (isScalar(node)) return scalarValue(node);
    if (isSeq(node)) {
      return (node as YAMLSeq).items.map((item) => this.read(item));
    }
    return isMap(node) ? Object.fromEntries(this.#entries(node)) : null;
  }

  #entries(map: YAMLMap): Entries {
    const entries: Entries = new Map();
    const own = new Set<string>();
    for (const { key, value } of map.items) {
      if (isMergeKey(key)) {
        for (const [name, inner] of this.#merged(value)) {
          entries.set(name, inner);
        }
        continue;
      }
      const name = keyText(this.read(key));
      if (own.has(name)) this.#repeated.push(name);
      own.add(name);
      entries.set(name, this.read(value));
    }
    return entries;
  }

  /** Returns the entries that a merge key `<<` adds. If several merged maps
   *  have the same key, the first one wins. */
  #merged(value: unknown): Entries {
    const read = this.read(value);
    const maps = Array.isArray(read) ? read.slice().reverse() : [read];
    const entries: Entries = new Map();
    for (const map of maps as readonly unknown[]) {
      if (typeof map !== 'object' || map === null || Array.isArray(map)) {
        throw new YamlProblem('yaml: map merge requires map or sequence of '
          + 'maps as the value');
      }
      for (const [name, inner] of Object.entries(map)) {
        entries.set(name, inner);
      }
    }
    return entries;
  }
}

function isMergeKey(key: unknown): boolean {
  return isScalar(key) && key.value === '<<' && key.type === Scalar.PLAIN;
}

const RESOLVED = /^(tag:yaml\.org,2002:|!!)(int|float|bool|null|timestamp)$/;

function scalarValue({ value, type, tag }: Scalar): unknown {
  const text = wellFormed(String(value ?? ''));
  const isPlain = tag === undefined
    ? type === Scalar.PLAIN || type === undefined : RESOLVED.test(tag);
  const found = isPlain ? plainValue(text) : text;
  if (typeof found !== 'number' || Number.isFinite(found)) return found;
  const name = Number.isNaN(found) ? 'NaN' : found > 0 ? '+Inf' : '-Inf';
  throw new YamlProblem(`json: unsupported value: ${name}`);
}

/** Formats a value in Go syntax for the 'invalid map key' error. An unrendered
 *  template such as `{{ .name }}` causes this error, because YAML reads it as a
 *  map whose key is another map. */
function goSyntax(value: unknown): string {
  if (value === null) return 'interface {}(nil)';
  if (typeof value !== 'object') return JSON.stringify(value);
  if (Array.isArray(value)) {
    return `[]interface {}{${value.map(goSyntax).join(', ')}}`;
  }
  const entries = Object.entries(value).map(([key, inner]) =>
    `${JSON.stringify(key)}:${goSyntax(inner)}`);
  return `map[interface {}]interface {}{${entries.join(', ')}}`;
}

/** Converts a map key to a string, because JSON allows only string keys. */
function keyText(key: unknown): string {
  if (key === null) {
    throw new YamlProblem('unsupported map key of type: %!s(<nil>), key: '
      + '<nil>');
  }
  if (typeof key === 'object') {
    throw new YamlProblem(`yaml: invalid map key: ${goSyntax(key)}`);
  }
  return String(key);
}
