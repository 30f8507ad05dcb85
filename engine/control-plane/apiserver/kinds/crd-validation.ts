// Validates CustomResourceDefinitions.
// Upstream:
// apiextensions-apiserver/pkg/apis/apiextensions/validation/validation.go. The
// rules and messages for the modeled fields match upstream's.

import { dnsSubdomain, form } from '../../../machinery/api/names.ts';
import type {
  CustomResourceColumnDefinition, CustomResourceDefinition,
  CustomResourceDefinitionNames, CustomResourceDefinitionVersion,
  CustomResourceSubresourceScale,
} from '../../../machinery/api/apiextensionsv1.ts';
import { checkSchema } from '../json-schema/validate-schema.ts';
import { immutable } from '../validation/checks.ts';
import type { Place } from '../validation/place.ts';

const LABEL_MAX = 63;
const APPROVAL = 'api-approved.kubernetes.io';
const COLUMN_TYPES = ['boolean', 'date', 'integer', 'number', 'string'];

/** Validates a DNS-1035 label: a lowercase name that starts with a letter. */
const label = form(
  '[a-z]([-a-z0-9]*[a-z0-9])?',
  "a DNS-1035 label must consist of lower case alphanumeric characters or '-', "
    + 'start with an alphabetic character, and end with an alphanumeric '
    + 'character',
  ['my-name', 'abc-123'],
  LABEL_MAX,
);

export function checkDefinition(
  { metadata, spec, status }: CustomResourceDefinition,
  root: Place,
): void {
  const { group, names, versions = [], scope, conversion } = spec;
  if (metadata.name !== `${names.plural}.${group}`) {
    root.at('metadata').at('name').invalid(metadata.name,
      'must be spec.names.plural+"."+spec.group');
  }
  const at = root.at('spec');
  checkGroup(group, at.at('group'));
  if (!scope) at.at('scope').required();
  else at.at('scope').oneOf(scope, ['Cluster', 'Namespaced']);
  const place = at.at('versions');
  place.each(versions, checkVersion);
  if (new Set(versions.map(({ name }) => name)).size < versions.length) {
    place.invalid(versions, 'must contain unique version names');
  }
  if (versions.filter(({ storage }) => storage).length !== 1) {
    place.invalid(spec.versions ?? null,
      'must have exactly one version marked as storage version');
  }
  for (const name of ['plural', 'singular', 'kind', 'listKind'] as const) {
    if (!names[name]) at.at('names').at(name).required();
  }
  checkNames(names, at.at('names'));
  const strategy = conversion?.strategy ?? 'None';
  if (strategy !== 'None') {
    at.at('conversion').at('strategy').notSupported(strategy, ['None']);
  }
  const all = status.storedVersions ?? [];
  const stored = root.at('status').at('storedVersions');
  if (all.length === 0) {
    stored.invalid(null, 'must have at least one stored version');
  }
  stored.each(all, (name, each) => {
    if (versions.some((version) => version.name === name)) return;
    each.invalid(name, `missing from spec.versions; ${name} was previously a `
      + 'storage version, and must remain in spec.versions until a storage '
      + `migration ensures no data remains persisted in ${name} and removes `
      + `${name} from status.storedVersions`);
  });
  checkApproval(group, metadata.annotations?.[APPROVAL] ?? '', root);
  if (spec.preserveUnknownFields) {
    at.at('preserveUnknownFields').invalid(true, 'cannot set to true, set '
      + 'x-kubernetes-preserve-unknown-fields to true in '
      + 'spec.versions[*].schema instead');
  }
}

/** Rejects changes to the fields that determine where and how the custom
 *  resources are stored. */
export function checkDefinitionUpdate(
  { spec }: CustomResourceDefinition,
  { spec: old, status }: CustomResourceDefinition,
  root: Place,
): void {
  const at = root.at('spec');
  const isEstablished = status.conditions?.some((condition) =>
    condition.type === 'Established' && condition.status === 'True');
  if (isEstablished) {
    immutable(spec.scope, old.scope, at.at('scope'));
    immutable(spec.names.kind, old.names.kind, at.at('names').at('kind'));
  }
  immutable(spec.group, old.group, at.at('group'));
  immutable(spec.names.plural, old.names.plural, at.at('names').at('plural'));
}

function checkGroup(group: string, at: Place): void {
  if (group === '') at.required();
  else if (dnsSubdomain(group).length > 0) at.name(group, dnsSubdomain);
  else if (!group.includes('.')) {
    at.invalid(group, 'should be a domain with at least one dot');
  }
}

/** Requires the approval annotation in the k8s.io and kubernetes.io groups,
 *  which are reserved for APIs that the Kubernetes project has reviewed. */
function checkApproval(group: string, said: string, root: Place): void {
  if (!/(^|\.)(k8s|kubernetes)\.io$/.test(group)) return;
  if (/^unapproved|^\w+:\/\/\w/.test(said)) return;
  const at = root.at('metadata').at('annotations').item(APPROVAL);
  const text = `protected groups must have approval annotation "${APPROVAL}"`;
  const see = 'see https://github.com/kubernetes/enhancements/pull/1111';
  if (said === '') at.required(`${text}, ${see}`);
  else {
    at.invalid(said, `${text} with either a URL or a reason starting with `
      + `"unapproved", ${see}`);
  }
}

function checkNames(names: CustomResourceDefinitionNames, at: Place): void {
  const { plural, singular = '', kind, listKind = '' } = names;
  for (const [name, value] of Object.entries({ plural, singular })) {
    if (value !== '') at.at(name).name(value, label);
  }
  for (const [name, value] of Object.entries({ kind, listKind })) {
    if (value === '') continue;
    for (const text of label(value.toLowerCase())) {
      at.at(name).invalid(value, 'may have mixed case, but should otherwise '
        + `match: ${text}`);
    }
  }
  const check = (value: string, place: Place): void => place.name(value, label);
  at.at('shortNames').each(names.shortNames, check);
  if (kind !== '' && kind === listKind) {
    at.at('listKind').invalid(listKind,
      'kind and listKind may not be the same');
  }
  at.at('categories').each(names.categories, check);
}

function checkVersion(
  version: CustomResourceDefinitionVersion,
  at: Place,
): void {
  const { name, deprecated, deprecationWarning, subresources } = version;
  at.at('name').name(name, label);
  if (!deprecated && deprecationWarning !== undefined) {
    at.at('deprecationWarning').invalid(deprecationWarning,
      'can only be set for deprecated versions');
  }
  const schema = version.schema?.openAPIV3Schema;
  const place = at.at('schema').at('openAPIV3Schema');
  if (schema === undefined) place.required();
  else checkSchema(schema, place);
  if (subresources?.scale !== undefined) {
    checkScale(subresources.scale, at.at('subresources'));
  }
  at.at('additionalPrinterColumns')
    .each(version.additionalPrinterColumns, checkColumn);
}

function checkScale(
  { specReplicasPath, statusReplicasPath, labelSelectorPath }:
    CustomResourceSubresourceScale,
  at: Place,
): void {
  const check = (
    name: string,
    path: string,
    below: readonly string[],
  ): void => {
    const place = at.at(`scale.${name}`);
    if (path === '') place.required();
    else if (!path.startsWith('.')) {
      place.invalid(path, 'must be a simple json path starting with .');
    } else if (!below.some((part) => path.startsWith(`${part}.`))) {
      place.invalid(path, 'should be a json path under '
        + `${below.length > 1 ? 'either ' : ''}${below.join(' or ')}`);
    }
  };
  check('specReplicasPath', specReplicasPath, ['.spec']);
  check('statusReplicasPath', statusReplicasPath, ['.status']);
  if (!labelSelectorPath) return;
  check('labelSelectorPath', labelSelectorPath, ['.spec', '.status']);
}

function checkColumn(
  { name, type, jsonPath }: CustomResourceColumnDefinition,
  at: Place,
): void {
  const text = `must be one of ${COLUMN_TYPES.join(',')}`;
  if (name === '') at.at('name').required();
  if (type === '') at.at('type').required(text);
  else if (!COLUMN_TYPES.includes(type)) at.at('type').invalid(type, text);
  const place = at.at('JSONPath');
  if (jsonPath === '') place.required();
  else if (!jsonPath.startsWith('.')) {
    place.invalid(jsonPath, 'must be a simple json path starting with .');
  }
}
