// Loads and validates a folder's kustomization.yaml.
// Upstream: kustomize api/types/kustomization.go. Only some of its fields are
// supported. Unsupported fields are rejected, because ignoring them would
// silently give the wrong output.

import { UsageError } from '../errors.ts';
import { documentsIn } from '../manifests/documents.ts';
import { plainPath } from '../manifests/sources.ts';
import type { Files } from '../manifests/sources.ts';
import { isMap } from '../patches/json.ts';
import type { Json } from '../patches/json.ts';

export interface Kustomization {
  readonly folder: string;
  readonly kustomization: Json;
  /** Reads a file by its path relative to the kustomization's folder. */
  read(path: string): string;
}

const NAMES = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];

const FIELDS = [
  'apiVersion', 'kind', 'metadata', 'resources', 'bases', 'components',
  'namespace', 'namePrefix', 'nameSuffix', 'labels', 'commonLabels',
  'commonAnnotations', 'images', 'replicas', 'configMapGenerator',
  'secretGenerator', 'generatorOptions', 'patches', 'patchesStrategicMerge',
  'patchesJson6902', 'replacements', 'buildMetadata', 'sortOptions',
];

/** Upstream fields that are not supported here. */
const FURTHER = [
  'configurations', 'crds', 'generators', 'helmChartInflationGenerator',
  'helmCharts', 'helmGlobals', 'openapi', 'transformers', 'validators', 'vars',
];

export function placeAt(files: Files, path: string): Kustomization {
  const texts = new Map(Object.entries(files).map(([name, text]) =>
    [plainPath(name), text] as const));
  const folder = plainPath(path);
  const at = (name: string): string => plainPath(`${folder}/${name}`);
  const name = NAMES.find((each) => texts.has(at(each)));
  if (name === undefined) {
    throw new UsageError("unable to find one of 'kustomization.yaml', "
      + `'kustomization.yml' or 'Kustomization' in directory '${path}'`);
  }
  const { values: [value = {}], problem } = documentsIn(texts.get(at(name))!);
  if (problem !== undefined || !isMap(value)) {
    throw new UsageError(`invalid Kustomization: ${problem ?? 'no map'}`);
  }
  for (const field of Object.keys(value)) {
    if (!FIELDS.includes(field)) {
      throw new UsageError(FURTHER.includes(field)
        ? `a simulated cluster's kustomize does not know "${field}": write out `
          + 'what it comes to'
        : `invalid Kustomization: unknown field "${field}"`);
    }
  }
  const read = (file: string): string => {
    const text = texts.get(at(file));
    if (text !== undefined) return text;
    if (/^(\w+:\/\/|[\w-]+\.(com|org|io)\/|git@)/.test(file)) {
      throw new UsageError('a simulated cluster fetches nothing from the web: '
        + `save ${file} beside the kustomization and name that`);
    }
    throw new UsageError(`accumulating resources from '${file}': no such file `
      + 'or directory');
  };
  return { folder, kustomization: value, read };
}

export function listAt(value: Json, key: string): readonly unknown[] {
  const found = value[key];
  return Array.isArray(found) ? found : [];
}

export function textsAt(value: Json, key: string): readonly string[] {
  const found = value[key];
  return [found].flat().filter((each) => typeof each === 'string');
}
