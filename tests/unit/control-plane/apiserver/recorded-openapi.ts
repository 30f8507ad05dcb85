// Loads the OpenAPI schemas recorded from a real API server.

import assert from 'node:assert/strict';
import { structNames } from
  '../../../../engine/control-plane/apiserver/schema/index.ts';
import { KINDS } from '../../../harness/kinds.ts';
import { readJson } from './semantics.ts';
import type { Json } from './semantics.ts';

const DOCUMENTS = [
  'api_v1', 'apis_apps_v1', 'apis_coordination.k8s.io_v1',
  'apis_events.k8s.io_v1', 'apis_scheduling.k8s.io_v1',
  'apis_discovery.k8s.io_v1', 'apis_policy_v1', 'apis_batch_v1',
  'apis_autoscaling_v2',
];
const PACKAGES = [
  'io.k8s.api.core.v1', 'io.k8s.api.apps.v1', 'io.k8s.api.coordination.v1',
  'io.k8s.api.scheduling.v1', 'io.k8s.api.discovery.v1',
  'io.k8s.api.policy.v1', 'io.k8s.api.batch.v1', 'io.k8s.api.autoscaling.v2',
  'io.k8s.apimachinery.pkg.apis.meta.v1',
];
const OTHER_PLACES: Readonly<Record<string, string>> = {
  EventsEvent: 'io.k8s.api.events.v1.Event',
  EventsEventSeries: 'io.k8s.api.events.v1.EventSeries',
  SliceEndpointPort: 'io.k8s.api.discovery.v1.EndpointPort',
};
const schemas: Record<string, Json> = {};
for (const name of DOCUMENTS) {
  const document = readJson(`api/fields/${name}.json`);
  const { schemas: found } = document.components as Record<string, Json>;
  Object.assign(schemas, found);
}

export interface Published extends Json {
  readonly properties: Readonly<Record<string, Json>>;
}

/** Returns the recorded OpenAPI schema for one of our API types, such as
 *  'PodSpec'. */
export function published(name: string): Published {
  const places = PACKAGES.map((each) => `${each}.${name}`);
  const found = OTHER_PLACES[name] ?? places.find((each) => each in schemas);
  assert.ok(found, `${name} is published`);
  return { properties: {}, ...schemas[found] };
}

/** API groups with no recorded OpenAPI document. Their types were taken from
 *  upstream's types.go. */
const NOT_RECORDED = [
  'apiextensions.k8s.io', 'authentication.k8s.io', 'authorization.k8s.io',
  'metrics.k8s.io', 'networking.k8s.io', 'node.k8s.io',
  'rbac.authorization.k8s.io', 'storage.k8s.io',
];

const OLD = 'autoscaling/v1';

/** Returns the names of our API types that have a recorded schema to compare
 *  with. */
export function publishedNames(): readonly string[] {
  const others = KINDS.all
    .filter(({ resource: { group, version } }) =>
      NOT_RECORDED.includes(group) || `${group}/${version}` === OLD)
    .flatMap(({ structs = '' }) => structs.match(/^\w+(?=:)/gm) ?? []);
  return structNames().filter((name) => !others.includes(name));
}
