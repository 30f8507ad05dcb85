// Builds a kustomization, for `kubectl apply -k` and `kubectl kustomize`.
// Upstream: kustomize api/internal/target/kusttarget.go. The steps and their
// order match upstream's. kustomization.ts lists the supported fields.

import { resourceOfKind } from '../../machinery/api/resource.ts';
import { UsageError } from '../errors.ts';
import { documentsIn } from '../manifests/documents.ts';
import { plainPath } from '../manifests/sources.ts';
import type { Files } from '../manifests/sources.ts';
import { isMap } from '../patches/json.ts';
import type { Json } from '../patches/json.ts';
import type { Schema } from '../patch-schema.ts';
import { generated, hashOf } from './generators.ts';
import { imagesIn } from './images.ts';
import { changedAt, itemOf, kindOf, renamed, textAt } from './build-item.ts';
import type { BuildItem } from './build-item.ts';
import { listAt, placeAt, textsAt } from './kustomization.ts';
import type { Kustomization } from './kustomization.ts';
import { labelled } from './labels.ts';
import { inOrder } from './sort-order.ts';
import { patchedItems } from './patches.ts';
import { withReferences } from './references.ts';
import { replacedItems } from './replacements.ts';

/** Builds the kustomization in `folder`. Returns its objects in apply order. */
export function kustomized(
  files: Files,
  folder: string,
  schema: Schema,
): readonly Json[] {
  const items = new Build(files, schema).folder(folder, []);
  const hashed = items.map((item) => (item.isHashed
    ? renamed(item, `${item.names.at(-1)}-${hashOf(item)}`) : item));
  return inOrder(withReferences(hashed).map(({ object }) => object));
}

class Build {
  readonly #files: Files;
  readonly #schema: Schema;
  /** The folders being built, outermost first. Used to detect cycles. */
  readonly #open: string[] = [];

  constructor(files: Files, schema: Schema) {
    this.#files = files;
    this.#schema = schema;
  }

  /** Builds one folder. For a Kustomize component, `before` holds the objects
   *  that it is applied to. */
  folder(path: string, before: readonly BuildItem[]): readonly BuildItem[] {
    const place = placeAt(this.#files, path);
    if (this.#open.includes(place.folder)) {
      throw new UsageError(`cycle detected: candidate root '${place.folder}' `
        + `contains visited root '${place.folder}'`);
    }
    this.#open.push(place.folder);
    const { kustomization } = place;
    let items = before;
    for (const source of [...textsAt(kustomization, 'resources'),
      ...textsAt(kustomization, 'bases')]) {
      items = [...items, ...this.#resources(place, source)];
    }
    refuseDoubles(items);
    items = generated(place, items);
    for (const source of textsAt(kustomization, 'components')) {
      items = this.folder(`${place.folder}/${source}`, items);
    }
    items = patchedItems(place, items, this.#schema);
    this.#open.pop();
    items = replacedItems(place, transformed(kustomization, items));
    return withReferences(items);
  }

  #resources(place: Kustomization, source: string): readonly BuildItem[] {
    const path = plainPath(`${place.folder}/${source}`);
    const isFolder = path === '.' || Object.keys(this.#files).some((name) =>
      plainPath(name).startsWith(`${path}/`));
    if (isFolder) return this.folder(path, []);
    const { values, problem } = documentsIn(place.read(source));
    if (problem !== undefined) {
      throw new UsageError(`accumulating resources from '${source}': ${
        problem}`);
    }
    return values.flatMap((value) => {
      const { items } = value as Json;
      return Array.isArray(items) ? items as readonly unknown[] : [value];
    }).map((value) => {
      if (isMap(value) && isMap(value['metadata'])
        && textAt(value, 'kind') !== '') return itemOf(value);
      throw new UsageError(`accumulating resources from '${source}': missing `
        + 'metadata.name in object');
    });
  }
}

function refuseDoubles(items: readonly BuildItem[]): void {
  const seen = new Set<string>();
  for (const item of items) {
    const { object } = item;
    const key = ['apiVersion', 'kind'].map((each) => textAt(object, each))
      .concat(textAt(object, 'metadata', 'namespace'), item.names.at(-1)!)
      .join('/');
    if (seen.has(key)) {
      throw new UsageError('may not add resource with an already registered '
        + `id: ${key}`);
    }
    seen.add(key);
  }
}

const UNNAMED = ['APIService', 'CustomResourceDefinition', 'Namespace'];

function transformed(
  kustomization: Json,
  items: readonly BuildItem[],
): readonly BuildItem[] {
  const prefix = textAt(kustomization, 'namePrefix');
  const suffix = textAt(kustomization, 'nameSuffix');
  const namespace = textAt(kustomization, 'namespace');
  return items.map((given) => {
    let item = namespace === '' ? given : placed(given, namespace);
    if (!UNNAMED.includes(kindOf(item))) {
      item = renamed(item, `${prefix}${item.names.at(-1)}${suffix}`);
    }
    item = withLabels(kustomization, item);
    return withImages(kustomization, withReplicas(kustomization, item));
  });
}

function placed(item: BuildItem, namespace: string): BuildItem {
  if (kindOf(item) === 'Namespace') return renamed(item, namespace);
  const { object } = item;
  const resource = resourceOfKind(textAt(object, 'apiVersion'), kindOf(item));
  if (resource?.namespaced === false) return item;
  return { ...item,
    object: changedAt(object, ['metadata', 'namespace'], () => namespace) };
}

function withLabels(kustomization: Json, given: BuildItem): BuildItem {
  const { commonLabels, commonAnnotations } = kustomization;
  let item = given;
  if (isMap(commonLabels)) {
    item = labelled(item, 'labels', commonLabels,
      ['object', 'template', 'selector']);
  }
  for (const each of listAt(kustomization, 'labels')) {
    if (!isMap(each) || !isMap(each['pairs'])) continue;
    const isSelector = each['includeSelectors'] === true;
    const isTemplate = isSelector || each['includeTemplates'] === true;
    item = labelled(item, 'labels', each['pairs'], [
      'object', ...(isTemplate ? ['template' as const] : []),
      ...(isSelector ? ['selector' as const] : []),
    ]);
  }
  return isMap(commonAnnotations) ? labelled(
    item, 'annotations', commonAnnotations, ['object', 'template'],
  ) : item;
}

function withReplicas(kustomization: Json, item: BuildItem): BuildItem {
  const found = listAt(kustomization, 'replicas').find((each) =>
    item.names.includes(textAt(each, 'name')));
  // Only these kinds can be scaled. Upstream hard-codes the same list.
  const isScaled = [
    'Deployment', 'ReplicaSet', 'ReplicationController', 'StatefulSet',
  ].includes(kindOf(item));
  if (!isMap(found) || !isScaled) return item;
  return { ...item, object: changedAt(item.object, ['spec', 'replicas'],
    () => found['count']) };
}

function withImages(kustomization: Json, item: BuildItem): BuildItem {
  const images = listAt(kustomization, 'images').filter(isMap);
  if (images.length === 0) return item;
  return { ...item, object: imagesIn(item.object, images) };
}
