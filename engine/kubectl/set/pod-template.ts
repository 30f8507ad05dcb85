// Shared code for the `kubectl set` subcommands that change a Pod spec: read
// the objects, update the spec, and send a patch.
// Upstream: kubectl/pkg/polymorphichelpers/updatepodspec.go and
// pkg/cmd/set/helper.go. The behavior matches kubectl's, except that a changed
// list is sent in full.

import type { Process } from '../../kernel/process.ts';
import { isEqual } from '../../machinery/api/equal.ts';
import { isApiError } from '../../machinery/api/errors.ts';
import type { ApiObject } from '../../machinery/api/meta.ts';
import { groupResource } from '../../machinery/api/resource.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import { choose, objectOf } from '../select-objects.ts';
import type { ChosenTarget } from '../select-objects.ts';
import { Report } from '../dry-run.ts';
import { sentencesOf, UsageError } from '../errors.ts';
import {
  ALL, DRY_RUN, FIELD_MANAGER, FILES, LOCAL, OUTPUT, SELECTOR,
} from '../flags.ts';
import type { Flags, Invocation } from '../invocation.ts';
import { RECORD, recorded } from '../record-flag.ts';
import { changeQuery, patchObject } from '../write-objects.ts';

/** The flags that all `kubectl set` subcommands share. --record is not among
 *  them, because `set env` and `set subject` lack it. */
export const COMMON: Flags = {
  ...FILES, all: ALL, 'dry-run': DRY_RUN, 'field-manager': FIELD_MANAGER,
  local: LOCAL, output: OUTPUT, selector: SELECTOR,
};
export const RECORDING: Flags = { ...COMMON, record: RECORD };

/** Prints an error and continues. The command then exits with code 1. */
export type ReportError = (text: string) => void;

export interface PodSpecChange {
  /** The success message, such as 'image updated'. */
  readonly done: string;
  /** The prefix of the error message if the server rejects the patch. */
  readonly failure: string;
  /** Returns the new Pod spec, or an equal one if there is nothing to
   *  change. */
  readonly of: (
    pod: v1.PodSpec,
    problem: ReportError,
    object: ApiObject,
  ) => v1.PodSpec;
}

/** Updates every object named by `words` or by the files. An error on one
 *  object is printed and does not stop the others. */
export function* changePods(
  invocation: Invocation,
  words: readonly string[],
  change: PodSpecChange,
): Process<number> {
  const report = new Report(invocation, 'one by one');
  const { chosen, problems } = yield* choose(invocation, words,
    { none: NAMES_NOTHING });
  let code = problems.length > 0 ? 1 : 0;
  const problem = (text: string): void => {
    invocation.complain(`error: ${text}`);
    code = 1;
  };
  for (const each of chosen) {
    yield* changeOne(invocation, each, change, { problem, report });
  }
  sentencesOf(problems).forEach(invocation.complain);
  return code;
}

/** kubectl's error message for a command that names no object. */
export const NAMES_NOTHING = 'one or more resources must be specified as '
  + '<resource> <name> or <resource>/<name>';

function* changeOne(
  invocation: Invocation,
  chosen: ChosenTarget,
  change: PodSpecChange,
  { problem, report }: {
    readonly problem: ReportError; readonly report: Report;
  },
): Process {
  const { args } = invocation;
  const { resource, name } = chosen;
  const object = yield* objectOf(invocation, chosen);
  const { podSpec: path } = resource;
  if (path === undefined) {
    return problem(`${groupResource(resource)}/${name} the object is not a pod `
      + `or does not have a pod template: *v1.${resource.kind}`);
  }
  const old = path.reduce<unknown>((part, field) =>
    (part as Readonly<Record<string, unknown>>)[field], object) as v1.PodSpec;
  const pod = change.of(old, problem, object);
  const fields = Object.entries(pod).filter(([field, value]) =>
    !isEqual(value, old[field as keyof v1.PodSpec]));
  if (fields.length === 0) return;
  const patch = recorded(args, below(path, Object.fromEntries(fields)));
  try {
    const after = yield* patchObject(invocation, { resource, object },
      { type: 'merge', patch }, changeQuery(args, 'kubectl-set'));
    report.add(resource, after, change.done);
  } catch (error) {
    if (!isApiError(error)) throw error;
    problem(`${change.failure} ${error.message}`);
  }
}

function below(path: readonly string[], value: object): object {
  return path.reduceRight((inner, field) => ({ [field]: inner }), value);
}

/** Returns a matcher for container names. `*` in the pattern is a wildcard. */
export function namedLike(pattern: string): (name: string) => boolean {
  const parts = pattern.split('*').map((part) =>
    part.replace(/[^\w-]/g, '\\$&'));
  const meant = new RegExp(`^${parts.join('.*')}$`);
  return (name) => meant.test(name);
}

/** Applies `change` to the matching containers. Undefined if none match. */
export function withContainers(
  pod: v1.PodSpec,
  isMeant: (name: string) => boolean,
  change: (container: v1.Container) => v1.Container,
): v1.PodSpec | undefined {
  const { initContainers, containers } = pod;
  const all = [...initContainers ?? [], ...containers];
  if (!all.some(({ name }) => isMeant(name))) return undefined;
  const changed = (container: v1.Container): v1.Container =>
    (isMeant(container.name) ? change(container) : container);
  return {
    ...pod, containers: containers.map(changed),
    ...(initContainers && { initContainers: initContainers.map(changed) }),
  };
}

/** Splits the arguments into resources and changes. Throws a UsageError if a
 *  resource comes after a change. */
export function split(
  words: readonly string[],
  isChange: (word: string) => boolean,
  what: string,
): readonly [objects: readonly string[], changes: readonly string[]] {
  const at = words.findIndex(isChange);
  if (at < 0) return [words, []];
  const changes = words.slice(at);
  const late = changes.find((word) => !isChange(word));
  if (late === undefined) return [words.slice(0, at), changes];
  throw new UsageError(`all resources must be specified before ${what} `
    + `changes: ${late}`);
}
