// Selects the workloads that a `kubectl rollout` subcommand acts on.
// Upstream: kubectl/pkg/cmd/rollout. As in upstream, a type without a name
// selects all objects of that type, and an error on one object does not stop
// the others.

import type { Process } from '../../kernel/process.ts';
import type * as appsv1 from '../../machinery/api/appsv1.ts';
import { isApiError } from '../../machinery/api/errors.ts';
import { WORKLOADS } from '../../machinery/api/resource.ts';
import { sentencesOf, UsageError } from '../errors.ts';
import { FILES, SELECTOR } from '../flags.ts';
import type { Flags, Invocation } from '../invocation.ts';
import { readManifests } from '../manifests.ts';
import { chosenTargets, target } from '../targets.ts';
import type { Target } from '../targets.ts';

export type Workload =
  appsv1.Deployment | appsv1.DaemonSet | appsv1.StatefulSet;

export const COMMON: Flags = { ...FILES, selector: SELECTOR };

const KINDS = WORKLOADS.filter(({ workload }) => workload.hasRollouts)
  .map(({ kind }) => kind);

interface Steps {
  /** Returns the error message for an unsupported kind. */
  readonly refusal: (target: Target) => string;
  /** The supported kinds. Defaults to all kinds that have rollouts. */
  readonly kinds?: readonly string[];
  readonly act: (target: Target) => Process;
}

/** Runs `act` on each workload named by the arguments or files, prints any
 *  errors at the end, and returns the exit code. */
export function* eachWorkload(
  invocation: Invocation,
  { refusal, kinds = KINDS, act }: Steps,
): Process<number> {
  const { args, complain } = invocation;
  const { targets, problems } = yield* workloadsIn(invocation);
  const errors = [...problems];
  if (targets.length + errors.length === 0) {
    complain(`No resources found in ${args.namespace} namespace.`);
  }
  for (const each of targets) {
    try {
      if (!kinds.includes(each.resource.kind)) {
        throw new UsageError(refusal(each));
      }
      yield* act(each);
    } catch (error) {
      if (!isApiError(error) && !(error instanceof UsageError)) throw error;
      errors.push(error);
    }
  }
  sentencesOf(errors).forEach(complain);
  return errors.length === 0 ? 0 : 1;
}

function* workloadsIn(invocation: Invocation): Process<{
  readonly targets: readonly Target[];
  readonly problems: readonly Error[];
}> {
  const { args } = invocation;
  if (args.flags.has('filename') || args.flags.has('kustomize')) {
    const { manifests, problems } = readManifests(invocation);
    const targets = manifests.map(({ resource, object: { metadata } }) =>
      target(resource, metadata.name, { namespace: metadata.namespace ?? '' }));
    return { targets, problems };
  }
  if (args.words.length === 0) {
    throw new UsageError('required resource not specified');
  }
  const flags = new Map([...args.flags, ['all', ['true']]] as const);
  const targets = yield* chosenTargets({
    ...invocation, args: { ...args, flags },
  });
  return { targets, problems: [] };
}
