// Selects the objects that a command changes: from files, by name, or by
// selector.
// Upstream: cli-runtime/pkg/resource/builder.go. The selection and messages
// match kubectl's.

import type { Process } from '../kernel/process.ts';
import { keyOf } from '../machinery/api/key.ts';
import type { ApiObject } from '../machinery/api/meta.ts';
import { flagOf, isOn } from './arguments.ts';
import type { Arguments } from './arguments.ts';
import { dryRunIn } from './dry-run.ts';
import { UsageError } from './errors.ts';
import type { Invocation } from './invocation.ts';
import { readManifests } from './manifests.ts';
import { placeOf } from './requests.ts';
import { BY_FILE, chosenTargets } from './targets.ts';
import type { Target } from './targets.ts';

export interface ChosenTarget extends Target {
  /** The file that the object came from, if any. */
  readonly source?: string;
  /** The object as written in that file. */
  readonly manifest?: ApiObject;
}

export interface ChosenTargets {
  readonly chosen: readonly ChosenTarget[];
  /** Errors from unreadable files. The remaining files are still processed. */
  readonly problems: readonly Error[];
}

/** Error messages that differ between commands. `none` is used if no object is
 *  specified. `local` is used if --local is combined with objects that do not
 *  come from a file. */
export interface UsageMessages {
  readonly none?: string;
  readonly local?: string;
}

const LOCAL = 'you must specify resources by --filename when --local is set.\n'
  + BY_FILE;

/** Finds the objects that the command line selects. `words` are the positional
 *  arguments that name objects. */
export function* choose(
  invocation: Invocation,
  words: readonly string[] = invocation.args.words,
  { none, local = LOCAL }: UsageMessages = {},
): Process<ChosenTargets> {
  const { args } = invocation;
  refuseContradictions(args);
  const hasFiles = args.flags.has('filename') || args.flags.has('kustomize');
  if (isOn(args, 'local') && (!hasFiles || words.length > 0)) {
    throw new UsageError(local);
  }
  if (!hasFiles) {
    if (words.length === 0 && none !== undefined) throw new UsageError(none);
    const targets = yield* chosenTargets({
      ...invocation, args: { ...args, words },
    });
    return { chosen: targets, problems: [] };
  }
  refuseWords(words);
  const { manifests, problems } = readManifests(invocation);
  const chosen = manifests.map(({ resource, object, source }) => {
    const { name = '' } = placeOf(resource, object);
    return { resource, name, key: keyOf(object), source, manifest: object };
  });
  return { chosen, problems };
}

function refuseContradictions(args: Arguments): void {
  for (const name of ['selector', 'field-selector']) {
    if (!isOn(args, 'all') || !flagOf(args, name)) continue;
    throw new UsageError(`cannot set --all and --${name} at the same time`);
  }
  if (!isOn(args, 'local') || dryRunIn(args) !== 'server') return;
  throw new UsageError('cannot specify --local and --dry-run=server - did you '
    + 'mean --dry-run=client?');
}

/** Throws a UsageError if resource arguments are given along with a file. */
function refuseWords([first]: readonly string[]): void {
  if (first === undefined) return;
  throw new UsageError(first.includes('/')
    ? 'resource/name arguments cannot be provided when a path is specified'
    : 'when paths, URLs, or stdin is provided as input, you may not specify '
      + 'resource arguments as well');
}

/** Fetches the object from the server. With --local, returns its manifest. */
export function* objectOf(
  { args, client }: Invocation,
  { resource, key, manifest }: ChosenTarget,
): Process<ApiObject> {
  if (isOn(args, 'local') && manifest !== undefined) return manifest;
  return yield* client.resource<ApiObject>(resource).get(key);
}
