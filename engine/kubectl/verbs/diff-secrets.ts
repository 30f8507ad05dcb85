// Masks the values of Secrets in `kubectl diff` output.
// Upstream: kubectl/pkg/cmd/diff Masker. The placeholders match kubectl's.

import type { ApiObject } from '../../machinery/api/meta.ts';

type Data = Readonly<Record<string, unknown>>;

type State = ApiObject & { readonly data?: Data };

/** Replaces each value with '***'. Changed values also get '(before)' or
 *  '(after)', so that they still show up in the diff. */
export function maskSecrets(
  before: State | undefined,
  after: State,
): readonly [ApiObject | undefined, ApiObject] {
  const { data: old = {} } = before ?? {};
  const { data: fresh = {} } = after;
  const mask = (data: Data, other: Data, mark: string): Data =>
    Object.fromEntries(Object.keys(data).map((key) => {
      const isSame = !Object.hasOwn(other, key) || other[key] === data[key];
      return [key, isSame ? '***' : `*** (${mark})`];
    }));
  const masked = <T extends State>(state: T, data: Data): T =>
    (state.data === undefined ? state : { ...state, data });
  return [
    before === undefined ? undefined
      : masked(before, mask(old, fresh, 'before')),
    masked(after, mask(fresh, old, 'after')),
  ];
}
