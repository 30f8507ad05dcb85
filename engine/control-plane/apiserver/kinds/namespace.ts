// The Namespace kind. A deleted Namespace first becomes Terminating, and is
// removed once it has no finalizers left.
// Upstream: pkg/registry/core/namespace.

import { dnsLabel, qualifiedName } from '../../../machinery/api/names.ts';
import { namespaces } from '../../../machinery/api/resource.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import { change } from '../defaulting/index.ts';
import { age, columns } from '../printing/index.ts';
import type { Place } from '../validation/place.ts';
import { defineKind } from './kind.ts';
import { keepSpec, keepStatus } from './update-strategy.ts';

const NAME_LABEL = 'kubernetes.io/metadata.name';

export const namespace = defineKind<v1.Namespace>({
  resource: namespaces,
  structs: `
Namespace: metadata !ObjectMeta, spec !NamespaceSpec, status !NamespaceStatus
NamespaceSpec: finalizers []FinalizerName
NamespaceStatus: phase NamespacePhase, conditions []NamespaceCondition@type
NamespaceCondition: type !NamespaceConditionType, status !ConditionStatus,
  lastTransitionTime !time, reason string, message string
`,
  defaulting: {
    fields: { NamespaceStatus: { phase: 'Active' } },
    finishes: { Namespace: withNameLabel },
  },
  validation: {
    name: dnsLabel, create: checkFinalizers, status: checkPhase,
  },
  printer: {
    columns: columns('Name', 'Status', 'Age'),
    cells: ({ metadata, status }, now) => [
      metadata.name, status?.phase ?? '', age(metadata.creationTimestamp, now),
    ],
  },
  subresources: ['finalize', 'status'],
  selectableFields: ['name', 'status.phase'],
  prepareForCreate(object) {
    const finalizers = object.spec?.finalizers ?? [];
    const spec = finalizers.includes('kubernetes') ? object.spec
      : { ...object.spec, finalizers: [...finalizers, 'kubernetes'] };
    return { ...object, spec, status: { phase: 'Active' } };
  },
  prepareForUpdate: (object, { spec, status }) =>
    ({ ...object, spec, status }),
  prepareForStatusUpdate: keepSpec,
  prepareForFinalize: keepStatus,
  isDeletedSingly: true,
  isHeld: ({ spec }) => (spec.finalizers ?? []).length > 0,
  terminating: (object, now) => ({
    ...object,
    metadata: { ...object.metadata, deletionTimestamp: now },
    status: { ...object.status, phase: 'Terminating' },
  }),
});

function withNameLabel(filled: v1.Namespace): v1.Namespace {
  const { name, labels = {} } = filled.metadata;
  if (name === undefined || name === '' || labels[NAME_LABEL] === name) {
    return filled;
  }
  const entries = Object.entries({ ...labels, [NAME_LABEL]: name });
  entries.sort(([a], [b]) => (a < b ? -1 : 1));
  const metadata = change('ObjectMeta', filled.metadata, {
    labels: Object.fromEntries(entries),
  });
  return change('Namespace', filled, { metadata });
}

function checkFinalizers({ spec }: v1.Namespace, at: Place): void {
  for (const finalizer of spec.finalizers ?? []) {
    at.at('spec').at('finalizers').name(finalizer, qualifiedName);
  }
}

function checkPhase(
  { metadata, status }: v1.Namespace,
  _old: v1.Namespace,
  at: Place,
): void {
  const isDeleted = metadata.deletionTimestamp !== undefined;
  const wanted = isDeleted ? 'Terminating' : 'Active';
  const { phase = '' } = status;
  if (phase === wanted) return;
  at.at('status').at('Phase').invalid(phase,
    `may only be '${wanted}' if \`deletionTimestamp\` is ` +
    `${isDeleted ? 'not ' : ''}empty`);
}
