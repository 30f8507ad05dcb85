// The ControllerRevision kind: a snapshot of a DaemonSet's or StatefulSet's Pod
// template.
// Upstream: pkg/registry/apps/controllerrevision and printControllerRevision.

import type * as appsv1 from '../../../machinery/api/appsv1.ts';
import { controllerOf } from '../../../machinery/api/owners.ts';
import { controllerrevisions } from '../../../machinery/api/resource.ts';
import { age, columns, NONE } from '../printing/index.ts';
import { immutable, notNegative } from '../validation/checks.ts';
import { defineKind } from './kind.ts';

export const controllerRevision = defineKind<appsv1.ControllerRevision>({
  resource: controllerrevisions,
  structs: `
ControllerRevision: metadata !ObjectMeta, data any, revision !int64
`,
  validation: {
    body: ({ revision }, at) => notNegative(revision, at.at('revision')),
    update: ({ data }, old, at) => immutable(data, old.data, at.at('data')),
  },
  printer: {
    columns: columns('Name', 'Controller', 'Revision', 'Age'),
    cells(object, now) {
      const { metadata, revision } = object;
      return [
        metadata.name, controllerText(object), revision,
        age(metadata.creationTimestamp, now),
      ];
    },
  },
});

/** Formats the owning controller, such as 'statefulset.apps/db'. */
function controllerText(object: appsv1.ControllerRevision): string {
  const owner = controllerOf(object);
  if (owner === undefined) return NONE;
  const [group = ''] = owner.apiVersion.split('/');
  return `${owner.kind.toLowerCase()}.${group}/${owner.name}`;
}
