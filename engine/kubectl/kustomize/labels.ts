// Applies a kustomization's labels and annotations to an object.
// Upstream: kustomize LabelTransformer and AnnotationsTransformer. The fields
// match upstream's, except that selectors in affinities and NetworkPolicies are
// left unchanged.

import { isMap } from '../patches/json.ts';
import type { Json } from '../patches/json.ts';
import { changedAt, kindOf } from './build-item.ts';
import type { BuildItem } from './build-item.ts';

type LabelTarget = 'object' | 'template' | 'selector';

const POD = ['spec', 'template'];

/** The paths to the templates inside each kind. As in upstream, the kinds are
 *  hard-coded, both in this table and in the next one. Other kinds get only
 *  top-level labels. */
const TEMPLATES: Readonly<Record<string, readonly (readonly string[])[]>> = {
  CronJob: [['spec', 'jobTemplate'], ['spec', 'jobTemplate', ...POD]],
  DaemonSet: [POD],
  Deployment: [POD],
  Job: [POD],
  ReplicaSet: [POD],
  ReplicationController: [POD],
  StatefulSet: [POD],
};

const SELECTORS: Readonly<Record<string, readonly string[]>> = {
  DaemonSet: ['spec', 'selector', 'matchLabels'],
  Deployment: ['spec', 'selector', 'matchLabels'],
  ReplicaSet: ['spec', 'selector', 'matchLabels'],
  ReplicationController: ['spec', 'selector'],
  Service: ['spec', 'selector'],
  StatefulSet: ['spec', 'selector', 'matchLabels'],
};

export function labelled(
  item: BuildItem,
  field: 'labels' | 'annotations',
  pairs: Json,
  places: readonly LabelTarget[],
): BuildItem {
  const add = (value: unknown): unknown => {
    const merged = { ...isMap(value) ? value : {}, ...pairs };
    return Object.keys(merged).length === 0 ? value : merged;
  };
  const templates = TEMPLATES[kindOf(item)] ?? [];
  const selector = SELECTORS[kindOf(item)];
  let { object } = item;
  if (places.includes('object')) {
    object = changedAt(object, ['metadata', field], add);
  }
  if (places.includes('template')) {
    for (const template of templates) {
      object = changedAt(object, [...template, 'metadata', field], add);
    }
  }
  if (places.includes('selector') && selector !== undefined) {
    object = changedAt(object, selector, add);
  }
  return { ...item, object };
}
