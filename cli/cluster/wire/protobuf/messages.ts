// Loads protobuf message types from the files in ../proto/. Each file is parsed
// when one of its messages is first needed.

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import protobuf from 'protobufjs';
import { readText, ROOT } from '../../../course/files.ts';

export type Message = protobuf.Type;

const FOLDER = join(ROOT, 'cli', 'cluster', 'wire', 'proto');
export const META = 'k8s.io.apimachinery.pkg.apis.meta.v1';
export const RUNTIME = 'k8s.io.apimachinery.pkg.runtime';

/** The packages outside k8s.io/api, by API group. */
const ELSEWHERE = new Map([
  ['meta.k8s.io', 'k8s.io.apimachinery.pkg.apis.meta'],
  ['metrics.k8s.io', 'k8s.io.metrics.pkg.apis.metrics'],
  ['apiextensions.k8s.io',
    'k8s.io.apiextensions-apiserver.pkg.apis.apiextensions'],
]);
/** The directory in k8s.io/api for each API group whose name differs from the
 *  directory's. */
const LONG_NAMES = new Map([
  ['', 'core'], ['rbac.authorization.k8s.io', 'rbac'],
  ...['authentication', 'authorization', 'coordination', 'discovery', 'events',
    'networking', 'node', 'scheduling', 'storage',
  ].map((name) => [`${name}.k8s.io`, name] as const),
]);

const files = new Set(readdirSync(FOLDER));
const root = new protobuf.Root();
/** The package name of each file that has been parsed. */
const packages = new Map<string, string>();

function load(file: string): string {
  const known = packages.get(file);
  if (known !== undefined) return known;
  const parsed = protobuf.parse(readText(FOLDER, `${file}.proto`), root,
    { keepCase: true, alternateCommentMode: true });
  packages.set(file, parsed.package!);
  for (const path of parsed.imports ?? []) {
    const common = protobuf.common.get(path);
    if (common) root.addJSON(common.nested!);
    else load(path.replace('/generated.proto', '').replaceAll('/', '.'));
  }
  return parsed.package!;
}

/** Finds a message by name in a file, given without its .proto extension. */
export function messageIn(file: string, name: string): Message | undefined {
  if (!files.has(`${file}.proto`)) return undefined;
  const { nested = {} } = root.lookup(`.${load(file)}`) as protobuf.Namespace;
  const found = Object.hasOwn(nested, name) ? nested[name] : undefined;
  return found instanceof protobuf.Type ? found : undefined;
}

export interface KindName {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
}

export function kindName(apiVersion: string, kind: string): KindName {
  const [version = '', group = ''] = apiVersion.split('/').reverse();
  return { group, version, kind };
}

/** Returns a kind's protobuf message, or undefined for a custom resource. */
export function messageOf(name: KindName): Message | undefined {
  return messageIn(fileOf(name), name.kind);
}

/** Whether there are protobuf messages for this group version. */
export function hasMessages(name: Omit<KindName, 'kind'>): boolean {
  return files.has(`${fileOf(name)}.proto`);
}

function fileOf({ group, version }: Omit<KindName, 'kind'>): string {
  const folder = ELSEWHERE.get(group)
    ?? `k8s.io.api.${LONG_NAMES.get(group) ?? group}`;
  return `${folder}.${version}`;
}

/** Returns the message type of a field, or undefined for a scalar. */
export function messageAt(field: protobuf.Field): Message | undefined {
  return (field.resolve().resolvedType ?? undefined) as Message | undefined;
}
