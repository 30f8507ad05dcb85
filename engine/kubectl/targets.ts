// Which objects a command line means: 'pod web', 'pods a b', 'deploy/web',
// 'pods --all', 'pods -l app=web'.
// Upstream: cli-runtime/pkg/resource/builder.go.

import type { Process } from '../kernel/process.ts';
import type { ApiObject, Key } from '../machinery/api/meta.ts';
import { resourceOfWord, RESOURCES } from '../machinery/api/resource.ts';
import type { Resource } from '../machinery/api/resource.ts';
import type { Arguments, Known } from './arguments.ts';
import { flagOf, isOn } from './arguments.ts';
import { UnknownType, UsageError } from './errors.ts';
import type { Invocation } from './invocation.ts';
import { notServedWord } from './unsupported-kinds.ts';

export interface Target {
  readonly resource: Resource;
  readonly name: string;
  readonly key: Key;
}

/** 'pods,svc', 'all' */
export function typesNamed(words: string, known: Known): readonly Resource[] {
  return words.split(',').flatMap((word) => {
    const meant = [...RESOURCES, ...known.custom ?? []]
      .filter(({ categories }) => categories?.includes(word));
    if (meant.length === 0) return [resourceNamed(word, known)];
    // The server may have further kinds of this category.
    if (known.custom === undefined) throw new UnknownType(word);
    return meant;
  });
}

/** 'deploy', 'deployments.apps' and 'deployments.v1.apps' are the same. */
export function resourceNamed(word: string, { custom }: Known): Resource {
  const [said = '', version] = /\.(v\d\w*)(?=\.|$)/.exec(word) ?? [];
  const plain = word.replace(said, '');
  const resource = resourceOfWord(word) ?? resourceOfWord(plain)
    ?? resourceOfWord(plain, custom?.filter((each) =>
      version === undefined || each.version === version) ?? []);
  if (resource !== undefined) return resource;
  const [type] = word.split('.');
  const Complaint = custom === undefined ? UnknownType : UsageError;
  const why = notServedWord(word);
  throw new Complaint(`the server doesn't have a resource type "${type}"${
    why === undefined ? '' : `: ${why}`}`);
}

/** How output names it: 'pod/web', 'deployment.apps/web'. */
export function label({ resource, name }: Pick<Target, 'resource' | 'name'>) {
  const { singular, group } = resource;
  return `${group === '' ? singular : `${singular}.${group}`}/${name}`;
}

export function target(
  resource: Resource,
  name: string,
  { namespace }: Pick<Arguments, 'namespace'>,
): Target {
  const key = resource.namespaced ? `${namespace}/${name}` : name;
  return { resource, name, key };
}

/** Ways to name objects by a file, as errors list them. */
export const BY_FILE = 'Example resource specifications include:\n'
  + "   '-f rsrc.yaml'\n   '--filename=rsrc.json'";

/** Targets by name; `words` is what follows the verb. */
export function namedTargets(
  args: Arguments,
  words: readonly string[] = args.words,
): Target[] {
  const [first = '', ...names] = words;
  if (first.includes('/')) {
    return words.map((word) => {
      const { resource, name } = typeAndName(word, args);
      return target(resource, name, args);
    });
  }
  if (first === '') {
    throw new UsageError('You must provide one or more resources by argument '
      + `or filename.\n${BY_FILE}\n   '<resource> <name>'\n   '<resource>'`);
  }
  return typesNamed(first, args).flatMap((resource) =>
    names.map((name) => target(resource, name, args)));
}

/** 'deploy/web' */
export function typeAndName(word: string, known: Known): {
  readonly resource: Resource;
  readonly name: string;
} {
  const [type = '', name = '', ...more] = word.split('/');
  if (more.length > 0) {
    throw new UsageError('arguments in resource/name form may not have more '
      + 'than one slash');
  }
  if (type === '' || name === '') {
    throw new UsageError('arguments in resource/name form must have a single '
      + 'resource and name');
  }
  return { resource: resourceNamed(type, known), name };
}

/** The same, or all by `--all` or a selector. */
export function* chosenTargets(
  { client, args }: Invocation,
): Process<Target[]> {
  const named = namedTargets(args);
  const selector = flagOf(args, 'selector');
  const fieldSelector = flagOf(args, 'field-selector');
  const isSelected = selector !== undefined || fieldSelector !== undefined;
  if (named.length > 0) {
    if (!isSelected) return named;
    throw new UsageError('name cannot be provided when a selector is '
      + 'specified');
  }
  if (!isSelected && !isOn(args, 'all')) {
    throw new UsageError('resource(s) were provided, but no name was '
      + 'specified');
  }
  const found: Target[] = [];
  for (const resource of typesNamed(args.words[0]!, args)) {
    const isInOne = resource.namespaced && !args.allNamespaces;
    const list = yield* client.resource<ApiObject>(resource).list({
      ...(isInOne ? { namespace: args.namespace } : {}),
      ...(selector === undefined ? {} : { labelSelector: selector }),
      ...(fieldSelector === undefined ? {} : { fieldSelector }),
    });
    found.push(...list.items.map(({ metadata: { name, namespace = '' } }) =>
      target(resource, name, { namespace })));
  }
  return found;
}
