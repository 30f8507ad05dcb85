// Validates a server-side apply configuration, and decodes the merged result.
// Upstream: managedfields/internal/{versioncheck,structuredmerge}.go. The
// messages match upstream's, except that a conversion error omits the object's
// name.

import type { ApiObject } from '../../../machinery/api/meta.ts';
import { apiVersionOf } from '../../../machinery/api/resource.ts';
import type { Resource } from '../../../machinery/api/resource.ts';
import { canonical } from '../validation/decode.ts';
import { DecodeError } from '../validation/decode-error.ts';
import { badRequest, untranslated } from '../refusals.ts';
import type { FieldSet } from './field-set.ts';
import { fieldsOf } from './to-field-set.ts';
import { shapeOfRoot } from './merge-schema.ts';

type Json = Readonly<Record<string, unknown>>;

/** Returns the set of fields in an applied configuration. Throws upstream's
 *  error if the configuration does not match the resource. */
export function setOf(resource: Resource, config: Json): FieldSet {
  const { apiVersion = '', kind = '' } = config;
  const metadata = (config.metadata ?? {}) as Partial<ApiObject['metadata']>;
  const version = String(apiVersion);
  const said = `${version.includes('/') ? '' : '/'}${version}, Kind=${kind}`;
  if (version !== apiVersionOf(resource) || kind !== resource.kind) {
    throw badRequest(`invalid object type: ${said}`);
  }
  if (metadata.managedFields !== undefined) {
    throw badRequest('metadata.managedFields must be nil');
  }
  const { set, complaints } = fieldsOf(config, shapeOfRoot(resource));
  if (complaints.length === 0) return set;
  const { namespace = '', name = '' } = metadata;
  const texts = complaints.length === 1
    ? complaints : ['errors:', ...complaints.map((text) => `  ${text}`)];
  throw untranslated(`failed to create typed patch object (${namespace}/`
    + `${name}; ${said}): ${texts.join('\n')}`);
}

/** Decodes the result of a merge in the same way as a request body. */
export function objectOf(
  resource: Resource,
  merged: Json,
  live: ApiObject | undefined,
): ApiObject {
  try {
    return canonical(resource, merged, [], live);
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error;
    throw untranslated('failed to convert new object to proper version: '
      + error.text);
  }
}
