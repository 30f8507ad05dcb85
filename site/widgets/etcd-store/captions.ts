// Captions for the etcd browser widget.
import type { KeyValue } from '../../../engine/entry/mvcc-store.ts';
import type { Caption } from '../panel/panel.ts';
import type { KeyRead } from './read-key.ts';

/** Returns the first value in a ConfigMap's `data`. */
export function gistOf({ value }: KeyValue): string | undefined {
  const { data = {} } = value as { readonly data?: Record<string, string> };
  return Object.values(data)[0];
}

export function readingTold(look: KeyRead): Caption {
  const { history, key, at, found, error, compacted } = look;
  if (error !== undefined) {
    return {
      says: `Revision *${at}* cannot be read any more.`,
      because: `The store is compacted up to revision ${compacted}. That is `
        + 'the oldest one for which it answers.',
    };
  }
  const name = key.slice(key.lastIndexOf('/') + 1);
  const write = history.writes.find(({ revision }) => revision === at);
  const because = write === undefined ? ''
    : `Revision ${at} came at ${write.clock}: ${write.deed}.`;
  if (found === undefined) {
    return { says: `At revision *${at}* there is no *${name}*.`, because };
  }
  const gist = gistOf(found);
  return {
    says: `At revision *${at}*, *${name}* ${gist === undefined
      ? `is in its version *${found.version}*` : `says *${gist}*`}.`,
    because,
  };
}

/** Returns the etcd browser widget's caption after the reader has requested a
 *  compaction. `refusal` is etcd's error message if it failed. */
export function compactionTold(look: KeyRead, refusal?: string): Caption {
  const { history, at, forgotten } = look;
  if (refusal !== undefined) {
    return {
      says: `Up to revision *${at}* the store is compacted already.`,
      because: refusal,
    };
  }
  const { length } = forgotten.filter(({ now }) => now !== undefined);
  const values = length === 1 ? '1 old value is' : `${length} old values are`;
  return {
    says: `Compacted up to revision *${at}*: ${
      length === 0 ? 'no value is' : values} gone.`,
    because: `What was current at ${at} stays, however old it is.${
      at > history.first ? ' Now slide to the left.' : ''}`,
  };
}
