// The scale subresource: the number of replicas under a form that all
// scalable kinds share. Upstream: pkg/registry/apps/deployment/storage
// (ScaleREST). Same form and checks; a patch is applied to the Scale.

import type { Process } from '../../../kernel/process.ts';
import type * as appsv1 from '../../../machinery/api/appsv1.ts';
import type { ApiObject, ObjectMeta } from '../../../machinery/api/meta.ts';
import { podSelectorOf, selectorText }
  from '../../../machinery/api/selectors.ts';
import type { PatchType } from '../../../machinery/contract/request.ts';
import { applied, recorded } from './field-ownership.ts';
import { get } from './read.ts';
import type { Registry, Target } from './registry.ts';
import { mergePatch } from '../patch/merge-patch.ts';
import { change, prepare } from './update.ts';
import { invalidValue } from '../validation/cause.ts';
import type { Scaling } from '../kinds/kind.ts';
import { conflict, invalid, untranslated } from '../refusals.ts';

interface Scale extends ApiObject {
  readonly metadata: ObjectMeta;
  readonly spec: { readonly replicas?: number };
  readonly status: { readonly replicas: number; readonly selector?: string };
}
type Scalable = appsv1.Deployment;

export function* readScale(
  registry: Registry,
  target: Target,
): Process<Scale> {
  const object = (yield* get(registry, target)) as Scalable;
  const { scaling } = target.kind.custom ?? {};
  if (scaling !== undefined && scaling.read(object).replicas === undefined) {
    throw untranslated('Internal error occurred: the spec replicas field '
      + `"${scaling.specReplicasPath}" does not exist`);
  }
  return scaleOf(object, scaling);
}

/** PUT takes a whole Scale, PATCH a merge patch of one or one to apply. */
export function* writeScale(
  registry: Registry,
  target: Target,
  body: unknown,
  patchType: PatchType | undefined,
): Process<Scale> {
  const { scaling } = target.kind.custom ?? {};
  const changed = yield* change(registry, target, (old) => {
    const scalable = old as Scalable;
    const before = scaleOf(scalable, scaling);
    const asked = (patchType === undefined
      ? body : mergePatch(before as never, body as never)) as Scale;
    const replicas = asked.spec?.replicas ?? 0;
    check(target, asked, scalable, replicas);
    const scaled = scaling === undefined
      ? { ...scalable, spec: { ...scalable.spec, replicas } } as Scalable
      : scaling.write(old, replicas);
    const next = patchType === 'apply'
      ? applied(registry, target, configOf(scalable, replicas, scaling), old)
      : recorded(registry, target, scaled, old);
    const main = { ...target, subresource: undefined };
    return prepare(registry, main, next, old);
  });
  return scaleOf(changed as Scalable, scaling);
}

/** What a Scale that is applied says of the object itself. */
function configOf(
  { apiVersion, kind, metadata: { name } }: Scalable,
  replicas: number,
  scaling: Scaling | undefined,
): object {
  const config = { apiVersion, kind, metadata: { name } };
  return scaling?.write(config as ApiObject, replicas)
    ?? { ...config, spec: { replicas } };
}

function check(
  { kind, name }: Target,
  asked: Scale,
  old: Scalable,
  replicas: number,
): void {
  const version = asked.metadata?.resourceVersion;
  if (version && version !== old.metadata.resourceVersion) {
    throw conflict(kind.resource, name);
  }
  if (replicas >= 0) return;
  const cause = invalidValue('spec.replicas', replicas,
    'must be greater than or equal to 0');
  throw invalid({ group: 'autoscaling', kind: 'Scale' }, name, [cause]);
}

function scaleOf(object: Scalable, scaling?: Scaling): Scale {
  const { metadata, spec, status } = object;
  const { name, namespace, uid, resourceVersion, creationTimestamp } = metadata;
  const { replicas, current, selector } = scaling?.read(object) ?? {
    replicas: spec.replicas, current: status?.replicas ?? 0,
    selector: selectorText(podSelectorOf(object)),
  };
  return {
    kind: 'Scale',
    apiVersion: 'autoscaling/v1',
    metadata: {
      name, ...(namespace && { namespace }), uid, resourceVersion,
      creationTimestamp,
    },
    spec: replicas ? { replicas } : {},
    status: { replicas: current, ...(selector && { selector }) },
  };
}
