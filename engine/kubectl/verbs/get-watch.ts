// kubectl get --watch: prints the current objects, then each change.
// Upstream: kubectl/pkg/cmd/get (watch). The output matches kubectl's. The
// watch ends on a timeout, on Ctrl-C, or when the API server closes it, for
// example during a restart.

import type { Process } from '../../kernel/process.ts';
import type { ApiObject } from '../../machinery/api/meta.ts';
import { isNotFound } from '../../machinery/api/errors.ts';
import { flagOf, isOn } from '../arguments.ts';
import { UsageError } from '../errors.ts';
import type { Invocation } from '../invocation.ts';
import { pathOf, read } from '../read-objects.ts';
import type { ObjectQuery } from '../read-objects.ts';
import { Columns } from '../table.ts';
import { label } from '../targets.ts';
import type { Output } from '../templates/index.ts';
import { changesFrom } from '../watch-stream.ts';
import type { StreamEvent } from '../watch-stream.ts';
import { Rows, TABLE } from './get-table.ts';

export function* watchObjects(
  invocation: Invocation,
  wanted: readonly ObjectQuery[],
  output: Output,
): Process<number> {
  const { args, complain } = invocation;
  const [only, ...more] = wanted;
  if (only === undefined || more.length > 0) {
    throw new UsageError('you may only specify a single resource type');
  }
  if (flagOf(args, 'sort-by')) {
    complain('warning: --watch requested, --sort-by will be ignored for watch '
      + 'events received');
  }
  const isTable = output.format === '' || output.format === 'wide';
  const accept = isTable ? TABLE : 'application/json';
  const tell = isTable ? tableTeller(invocation, only)
    : objectTeller(invocation, only, output);
  let body: Listed;
  try {
    body = (yield* read(invocation, only, { accept })) as Listed;
  } catch (error) {
    if (isNotFound(error) && isOn(args, 'ignore-not-found')) return 0;
    throw error;
  }
  if (!isOn(args, 'watch-only')) {
    const items = body.items ?? [body];
    for (const object of items) tell({ type: 'ADDED', object });
  }
  const { resourceVersion = '' } = body.metadata;
  const { resource, namespace, name } = only;
  const path = pathOf(args, { resource, namespace }, {
    ...(name !== undefined && { fieldSelector: `metadata.name=${name}` }),
    watch: 'true', resourceVersion,
  });
  yield* changesFrom(invocation, { path, accept }, (change) => {
    tell(change);
    return true;
  });
  return 0;
}

/** The width of the longest event type, MODIFIED, to keep columns aligned. */
const TYPE_WIDTH = 8;

type Listed = ApiObject & { readonly items?: readonly ApiObject[] };
type Tell = (change: StreamEvent) => void;

/** Prints the changes of one kind as rows of a table, below one header. */
function tableTeller(
  { args, say }: Invocation,
  { resource }: ObjectQuery,
): Tell {
  const form = new Rows(args, resource, false);
  const columns = new Columns();
  let hasHead = isOn(args, 'no-headers');
  const tellsType = isOn(args, 'output-watch-events');
  return ({ type, object }) => {
    const rows = form.of(object as never)
      .map((row) => (tellsType ? [type.padEnd(TYPE_WIDTH), ...row] : row));
    if (rows.length === 0) return;
    const head = tellsType ? ['EVENT', ...form.head()] : form.head();
    for (const line of columns.lines(hasHead ? rows : [head, ...rows])) {
      say(line);
    }
    hasHead = true;
  };
}

function objectTeller(
  { args, say, write }: Invocation,
  { resource }: ObjectQuery,
  { format, print }: Output,
): Tell {
  const tellsType = isOn(args, 'output-watch-events');
  return ({ type, object }) => {
    const { name } = (object as ApiObject).metadata;
    if (format === 'name') return say(label({ resource, name }));
    write(print(tellsType ? { type, object } : object));
  };
}
