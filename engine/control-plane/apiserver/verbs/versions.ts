// What a client says about versions in a list or a watch, checked.
// Upstream: apimachinery/pkg/apis/meta/internalversion/validation and
// apiserver/pkg/storage/errors. Same rules and texts.

import { ApiError, badRequest } from '../../../machinery/api/errors.ts';
import type { StatusCause } from '../../../machinery/api/meta.ts';
import type { RequestOptions } from '../../../machinery/contract/request.ts';
import { invalidOptions } from '../refusals.ts';
import type { Revision } from '../store/storage.ts';
import { forbiddenField, notSupported } from '../validation/cause.ts';

/** Largest version, that of Go's uint64. */
const VERSION_MAX = 18_446_744_073_709_551_615n;

/** Reads a version; '' and undefined are 0. Upstream refuses a malformed one
 *  with 400 for a list alone, and elsewhere with a 500 that has no reason. */
export function revisionOf(
  version: string | undefined, verb: 'get' | 'list' | 'watch',
): Revision {
  if (version === undefined || version === '') return 0;
  const isNumber = /^\d+$/.test(version);
  const revision = Number(version);
  if (isNumber && (Number.isSafeInteger(revision)
    || BigInt(version) <= VERSION_MAX)) return revision;
  const message = `resourceVersion: Invalid value: "${version}": `
    + `strconv.ParseUint: parsing "${version}": ${
      isNumber ? 'value out of range' : 'invalid syntax'}`;
  throw verb === 'list' ? badRequest(`invalid resource version: ${message}`)
    : new ApiError('', message, { code: 500 });
}

/** Makes a watch without a version, or from '0', one that asks for initial
 *  events. Upstream: SetListOptionsDefaults, with the feature WatchList. */
export function withWatchDefaults(options: RequestOptions): RequestOptions {
  const { resourceVersion: version, resourceVersionMatch: match } = options;
  const isPlain = options.sendInitialEvents === undefined && !match;
  return isPlain && (!version || version === '0') ? {
    ...options, sendInitialEvents: true, resourceVersionMatch: 'NotOlderThan',
  } : options;
}

export function checkListOptions(options: RequestOptions): void {
  const { resourceVersionMatch: match, resourceVersion: version } = options;
  const causes: StatusCause[] = [];
  if (match) {
    if (!version) {
      causes.push(forbiddenMatch('is forbidden unless resourceVersion is '
        + 'provided'));
    }
    if (options.continue) {
      causes.push(forbiddenMatch('is forbidden when continue is provided'));
    }
    if (match !== 'Exact' && match !== 'NotOlderThan') {
      const known = ['Exact', 'NotOlderThan', ''];
      causes.push(notSupported('resourceVersionMatch', match, known));
    }
    if (match === 'Exact' && version === '0') {
      causes.push(forbiddenMatch('"exact" is forbidden for resourceVersion '
        + '"0"'));
    }
  }
  if (options.sendInitialEvents !== undefined) {
    const why = 'sendInitialEvents is forbidden for list';
    causes.push(forbiddenField('sendInitialEvents', why));
  }
  if (causes.length > 0) throw invalidOptions('ListOptions', causes);
}

export function checkWatchOptions(options: RequestOptions): void {
  const { resourceVersionMatch: match, sendInitialEvents } = options;
  const causes: StatusCause[] = [];
  if (sendInitialEvents !== undefined && match !== 'NotOlderThan') {
    causes.push(forbiddenField('resourceVersionMatch', 'sendInitialEvents '
      + 'requires setting resourceVersionMatch to NotOlderThan'));
  }
  if (match) {
    if (sendInitialEvents === undefined) {
      causes.push(forbiddenMatch('is forbidden for watch unless '
        + 'sendInitialEvents is provided'));
    }
    if (match !== 'NotOlderThan') {
      const known = ['NotOlderThan'];
      causes.push(notSupported('resourceVersionMatch', match, known));
    }
    if (options.continue) {
      causes.push(forbiddenMatch('is forbidden when continue is provided'));
    }
  }
  if (causes.length > 0) throw invalidOptions('ListOptions', causes);
}

function forbiddenMatch(why: string): StatusCause {
  const text = `resourceVersionMatch ${why}`;
  return forbiddenField('resourceVersionMatch', text);
}
