// Builds the Kind for one version of a CustomResourceDefinition. The result
// depends only on the CRD, so all API servers agree on it no matter when they
// started.
// Upstream: apiextensions-apiserver/pkg/registry/customresource and
// customresource_handler.go. The behavior matches upstream's, except that CEL
// rules are not evaluated.

import { copyOf } from '../../../kernel/copy.ts';
import { deepFreeze } from '../../../kernel/freeze.ts';
import { isEqual } from '../../../machinery/api/equal.ts';
import type * as apiextensionsv1
  from '../../../machinery/api/apiextensionsv1.ts';
import { customResource, versionRank }
  from '../../../machinery/api/custom-resources.ts';
import type { ApiObject } from '../../../machinery/api/meta.ts';
import { apiVersionOf } from '../../../machinery/api/resource.ts';
import { checkValue } from '../json-schema/validate-value.ts';
import { withDefaults } from '../json-schema/defaults.ts';
import { pruneObject } from '../json-schema/prune.ts';
import { tellUnchecked } from '../json-schema/cel-rules.ts';
import { sortedFields } from '../json-schema/sort-fields.ts';
import type { CustomResource, CustomType } from '../schema/index.ts';
import { checkMetaUpdate } from '../validation/meta.ts';
import { Place } from '../validation/place.ts';
import { customPrinter } from './custom-resource-printer.ts';
import { checkScale, scalingOf } from './custom-resource-scale.ts';
import { defineKind } from './kind.ts';
import type { Kind } from './kind.ts';
import { count, firstGeneration, keepStatus } from './update-strategy.ts';

type Definition = apiextensionsv1.CustomResourceDefinition;
type Version = apiextensionsv1.CustomResourceDefinitionVersion;
type Schema = apiextensionsv1.JSONSchemaProps;
type Custom = ApiObject & { readonly status?: unknown };

export function customKind(definition: Definition, version: Version): Kind {
  const { spec, status: { acceptedNames: names, conditions } } = definition;
  const schema = version.schema?.openAPIV3Schema ?? {};
  const type = typeOf(schema);
  const resource: CustomResource = Object.freeze({
    ...customResource(spec, names, version.name), type,
  });
  const hasStatus = version.subresources?.status !== undefined;
  const scale = version.subresources?.scale;
  return defineKind<Custom>({
    resource,
    prefix: `/registry/${spec.group}/${names.plural}/`,
    validation: {
      metaUpdate: checkMetaUpdate,
      body: (object, at) => {
        checkValue(object, schema, at);
        checkScale(object, scale, at);
        tellUnchecked(schema, at);
      },
      status: (object, _, at) => {
        checkStatus(object.status, schema, at);
        checkScale(object, scale, at);
        tellUnchecked(schema, at);
      },
    },
    printer: customPrinter(version.additionalPrinterColumns),
    subresources: [
      ...(hasStatus ? ['status'] as const : []),
      ...(scale === undefined ? [] : ['scale'] as const),
    ],
    selectableFields: (version.selectableFields ?? [])
      .map(({ jsonPath }) => jsonPath.slice(1)),
    ...(version.deprecated && {
      deprecation: version.deprecationWarning ?? deprecationOf(spec, version),
    }),
    requiresVersion: true,
    prepareForCreate: (object) =>
      firstGeneration(hasStatus ? withStatus(object, undefined) : object),
    prepareForUpdate: (object, old) => {
      const next = hasStatus ? keepStatus(object, old) : object;
      return count(next, old, !isEqual(
        { ...next, metadata: null }, { ...old, metadata: null }));
    },
    prepareForStatusUpdate: writeStatus,
    ...storedForms(definition, resource, type),
    custom: {
      listKind: names.listKind ?? `${names.kind}List`,
      establishedAt: conditions?.find((condition) =>
        condition.type === 'Established')?.lastTransitionTime,
      isTerminating: definition.metadata.deletionTimestamp !== undefined,
      scaling: scale && scalingOf(scale),
    },
  }) as Kind;
}

/** Returns the default deprecation warning, which recommends a newer version if
 *  there is one. */
function deprecationOf(
  { group, names: { kind }, versions }: Definition['spec'],
  { name }: Version,
): string {
  const rank = versionRank(name);
  const [better] = versions.filter((each) => each.served && !each.deprecated
    && versionRank(each.name) < rank)
    .sort((a, b) => versionRank(a.name) - versionRank(b.name));
  const instead = better === undefined
    ? '' : `; use ${group}/${better.name} ${kind}`;
  return `${group}/${name} ${kind} is deprecated${instead}`;
}

function typeOf(schema: Schema): CustomType {
  return {
    schema,
    pruned: (object, unknown) => pruneObject(object, schema, unknown),
    filled: (object) => withDefaults(object, schema) as ApiObject,
  };
}

/** Converts objects to the storage version, with sorted fields, and back to the
 *  requested version. */
function storedForms(
  { spec }: Definition,
  resource: CustomResource,
  type: CustomType,
): Required<Pick<Kind, 'fromStored' | 'toStored'>> {
  const shown = new WeakMap<ApiObject, ApiObject>();
  const asVersion = (object: ApiObject, apiVersion: string): ApiObject =>
    (object.apiVersion === apiVersion ? object : { ...object, apiVersion });
  const { name } = spec.versions.find(({ storage }) => storage)!;
  const own = apiVersionOf(resource);
  return {
    toStored: (object) => {
      const { metadata } = object;
      const stored = asVersion(object, `${spec.group}/${name}`);
      return { ...sortedFields({ ...stored, metadata: '' }), metadata };
    },
    fromStored: (object) => {
      let form = shown.get(object);
      if (form === undefined) {
        const pruned = type.pruned(asVersion(object, own), []);
        form = type.filled(pruned as ApiObject);
        // Freeze the cached result, because later readers share it.
        shown.set(object, deepFreeze(form));
      }
      return form;
    },
  };
}

function withStatus(object: Custom, status: unknown): Custom {
  const changed = copyOf(object);
  if (status === undefined) delete changed.status;
  else changed.status = status;
  return changed;
}

/** Applies a status update. Everything else, including labels, stays as it
 *  was. */
function writeStatus(object: Custom, old: Custom): Custom {
  const { managedFields } = object.metadata;
  const kept = copyOf(old);
  if (managedFields !== old.metadata.managedFields) {
    kept.metadata = {
      ...old.metadata, ...(managedFields && { managedFields }),
    };
  }
  return withStatus(kept as Custom, object.status);
}

/** Validates a custom resource's status. As in upstream, the error messages use
 *  paths relative to `status`. */
function checkStatus(status: unknown, schema: Schema, at: Place): void {
  const own = schema.properties?.status;
  if (status === undefined || own === undefined) return;
  const place = new Place('', []);
  checkValue(status, own, place);
  at.causes.push(...place.causes.map((cause) => ({
    ...cause, field: cause.field === '' ? 'status' : `status.${cause.field}`,
  })));
}
