// The IngressClass kind: names the controller that implements an Ingress.
// Upstream: pkg/registry/networking/ingressclass,
// pkg/apis/networking/validation and printIngressClass. The behavior matches
// upstream's, except that the controller name is not validated.

import type { IngressClass } from '../../../machinery/api/networkingv1.ts';
import { ingressclasses } from '../../../machinery/api/resource.ts';
import { age, columns, NONE } from '../printing/index.ts';
import { immutable } from '../validation/checks.ts';
import { defineKind } from './kind.ts';
import { countSpec, firstGeneration } from './update-strategy.ts';

export const ingressClass = defineKind<IngressClass>({
  resource: ingressclasses,
  structs: `
IngressClass: metadata !ObjectMeta, spec !IngressClassSpec
IngressClassSpec: controller string, parameters *IngressClassParametersReference
IngressClassParametersReference: apiGroup *string, kind !string, name !string,
  scope !*string, namespace *string
`,
  defaulting: {
    fields: { IngressClassParametersReference: { scope: 'Cluster' } },
  },
  validation: {
    update: ({ spec }, old, at) => immutable(
      spec.controller, old.spec.controller, at.at('spec').at('controller')),
  },
  printer: {
    columns: columns('Name', 'Controller', 'Parameters', 'Age'),
    cells({ metadata, spec: { controller = '', parameters } }, now) {
      const { apiGroup, kind, name } = parameters ?? {};
      return [
        metadata.name,
        controller,
        parameters === undefined ? NONE
          : `${kind}${apiGroup ? `.${apiGroup}` : ''}/${name}`,
        age(metadata.creationTimestamp, now),
      ];
    },
  },
  prepareForCreate: firstGeneration,
  prepareForUpdate: countSpec,
});
