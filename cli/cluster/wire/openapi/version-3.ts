// Builds the OpenAPI v3 document for one group version. kubectl reads its
// operations to detect server-side field validation and supported patch types.
// Upstream: apiserver/pkg/endpoints/installer.go and kube-openapi's builder3.

import { kindName } from '../protobuf/messages.ts';
import type { KindName } from '../protobuf/messages.ts';
import { Components } from './components.ts';
import { KIND } from './schema.ts';
import type {
  Content, Document, Operation, Parameter, Schema,
} from './schema.ts';

/** One resource in discovery's APIResourceList. */
interface Row extends Partial<KindName> {
  /** The plural name with any subresource, such as 'pods/status'. */
  readonly name: string;
  readonly namespaced: boolean;
  readonly kind: string;
  readonly verbs: readonly string[];
}

export interface ResourceList {
  readonly groupVersion: string;
  readonly resources: readonly Row[];
}

const WRITING = 'dryRun fieldManager fieldValidation';
const CHOOSING = 'continue fieldSelector labelSelector limit resourceVersion '
  + 'resourceVersionMatch timeoutSeconds';
const DELETING = 'dryRun gracePeriodSeconds orphanDependents propagationPolicy';

/** For each verb: its HTTP method, operationId prefix and query parameters. */
const VERBS: Readonly<Record<string, readonly [string, string, string]>> = {
  create: ['post', 'create', WRITING],
  delete: ['delete', 'delete', DELETING],
  deletecollection: ['delete', 'deleteCollection', `${DELETING} ${CHOOSING}`],
  get: ['get', 'read', ''],
  list: ['get', 'list',
    `${CHOOSING} allowWatchBookmarks sendInitialEvents watch`],
  patch: ['patch', 'patch', `${WRITING} force`],
  update: ['put', 'replace', WRITING],
};
const ON_ALL = new Set(['create', 'deletecollection', 'list']);
const FLAG = /^(allowWatch|force|orphan|sendInitial|watch)/;
const NUMBER = /^limit|Seconds$/;

/** Matches the Pod subresources that return streams or text, and so have no
 *  OpenAPI schema. */
const STREAMS = /^pods\/(attach|exec|log|portforward)$/;

/** Builds a full OpenAPI v3 document from the engine's minimal one, which has
 *  only what `kubectl explain` needs. */
export function version3(given: Document, list: ResourceList): Document {
  const { groupVersion, resources } = list;
  const components = new Components(given.components.schemas);
  const root = groupVersion === 'v1' ? '/api/v1' : `/apis/${groupVersion}`;
  const paths: Record<string, Record<string, Operation>> = {};
  for (const row of resources.filter(({ name }) => !STREAMS.test(name))) {
    const own = kindName(groupVersion, row.kind);
    const { group = own.group, version = own.version, kind } = row;
    for (const verb of row.verbs.filter((each) => each in VERBS)) {
      for (const path of pathsOf(row, verb)) {
        const operations = paths[root + path] ??= {};
        operations[VERBS[verb]![0]] = operationOf(
          components, { group, version, kind }, verb, root + path);
      }
    }
  }
  return { ...given, paths, components: { schemas: components.schemas } };
}

function pathsOf({ name, namespaced }: Row, verb: string): readonly string[] {
  const [plural, part] = name.split('/');
  const own = part !== undefined ? `/${plural}/{name}/${part}`
    : ON_ALL.has(verb) ? `/${plural}` : `/${plural}/{name}`;
  if (!namespaced) return [own];
  return [`/namespaces/{namespace}${own}`, ...verb === 'list' ? [own] : []];
}

function operationOf(
  components: Components,
  type: KindName,
  verb: string,
  path: string,
): Operation {
  const [method, word, query] = VERBS[verb]!;
  const own = components.ofKind(type);
  const isCustom = components.isCustom(type);
  const media = [
    'json', 'yaml', ...isCustom ? [] : ['vnd.kubernetes.protobuf'],
  ];
  const patches = [
    'apply-patch+yaml', 'json-patch+json', 'merge-patch+json',
    ...isCustom ? [] : ['strategic-merge-patch+json'],
  ];
  const isDelete = method === 'delete';
  const body = verb === 'patch' ? content(patches, components.ofMeta('Patch'))
    : content(media, isDelete ? components.ofMeta('DeleteOptions') : own);
  const answer = verb === 'list' ? components.ofList(type)
    : isDelete ? components.ofMeta('Status') : own;
  return {
    operationId: word + path.replace(/^\/apis?|\/{\w+}/g, '')
      .replace(/\W+(\w)/g, (_, first: string) => first.toUpperCase()),
    parameters: parametersOf(path, query),
    ...method !== 'get' && { requestBody: { content: body } },
    responses: {
      [verb === 'create' ? 201 : 200]:
        { description: 'OK', content: content(media, answer) },
    },
    'x-kubernetes-action': /list|collection/.test(verb) ? verb : method,
    [KIND]: type,
  };
}

function content(media: readonly string[], schema: Schema): Content {
  return Object.fromEntries(media.map((each) =>
    [`application/${each}`, { schema }]));
}

function parametersOf(path: string, query: string): readonly Parameter[] {
  const typeOf = (name: string): string =>
    (FLAG.test(name) ? 'boolean' : NUMBER.test(name) ? 'integer' : 'string');
  return [
    ...(path.match(/(?<={)\w+/g) ?? []).map((name): Parameter =>
      ({ name, in: 'path', required: true, schema: { type: 'string' } })),
    ...(query.match(/\w+/g) ?? []).map((name): Parameter =>
      ({ name, in: 'query', schema: { type: typeOf(name) } })),
  ];
}
