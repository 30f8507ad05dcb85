// kubectl apply --server-side: the server merges the manifest and tracks field
// ownership. Upstream: kubectl/pkg/cmd/apply. The messages match kubectl's.

import type { Process } from '../../kernel/process.ts';
import { isConflict } from '../../machinery/api/errors.ts';
import type { ApiObject } from '../../machinery/api/meta.ts';
import { flagOf, isOn } from '../arguments.ts';
import { UsageError } from '../errors.ts';
import type { Invocation } from '../invocation.ts';
import type { Manifest } from '../manifests.ts';
import { placeOf, send } from '../requests.ts';
import { writeQuery } from '../write-objects.ts';
import type { Query } from '../write-objects.ts';
import type { Applied } from './apply-client-side.ts';

const WAYS_OUT = `
Please review the fields above--they currently have other managers. Here
are the ways you can resolve this warning:
* If you intend to manage all of these fields, please re-run the apply
  command with the \`--force-conflicts\` flag.
* If you do not intend to manage all of the fields, please edit your
  manifest to remove references to the fields that should keep their
  current managers.
* You may co-own fields by updating your manifest to match the existing
  value; in this case, you'll become the manager if the other manager(s)
  stop managing the field (remove it from their configuration).
See ` + 'https://kubernetes.io/docs/reference/using-api/server-side-apply/'
  + '#conflicts';

export function* applyServerSide(
  invocation: Invocation,
  manifest: Manifest,
): Process<Applied> {
  try {
    const query = writeQuery(invocation.args, 'kubectl');
    const after = yield* sendConfiguration(invocation, manifest, query);
    return { object: after, done: 'serverside-applied' };
  } catch (error) {
    if (!isConflict(error)) throw error;
    throw new UsageError(`${(error as Error).message}${WAYS_OUT}`);
  }
}

export function* sendConfiguration(
  invocation: Invocation,
  { resource, object }: Manifest,
  query: Query,
): Process<ApiObject> {
  const { args } = invocation;
  return yield* send(invocation, {
    ...placeOf(resource, object), method: 'PATCH', body: object,
    subresource: flagOf(args, 'subresource') || undefined,
    contentType: 'application/apply-patch+yaml',
    query: { ...query, force: String(isOn(args, 'force-conflicts')) },
  });
}
