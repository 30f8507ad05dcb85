// Formats API writes recorded on a real cluster as rows of an event table,
// worded like the simulator's own events.
import { changesText, doneBy, objectName } from '../../engine/index.ts';
import type { Header, RecordedEntry }
  from '../../grader/parity/recording/index.ts';

export interface Row {
  /** The formatted time, such as '0.288 s'. */
  readonly at: string;
  readonly actor: string;
  readonly what: string;
  readonly object: string;
  readonly detail: string;
}

export interface TimeOrigin {
  /** Seconds since the recording's beginning. */
  readonly t: number;
  /** A description of the starting point, such as 'the crash'. */
  readonly name: string;
}

/** Returns the point from which a recording's times are measured: the injected
 *  fault if there is one, or else the first command. */
export function beginOf({ steps }: Header): TimeOrigin {
  for (const { kind, t } of steps) {
    if (kind === 'crash') return { t, name: 'the crash' };
    if (kind === 'network-plugin') {
      return { t, name: 'the loss of the network plugin' };
    }
  }
  return { t: 0, name: 'the first command' };
}

/** Formats one recorded entry as a table row. Times are in seconds since
 *  `begin`. */
export function recordedRow(entry: RecordedEntry, begin: number): Row {
  const at = `${(entry.t - begin).toFixed(3)} s`;
  const { actor } = entry;
  if (entry.kind === 'event') {
    const [, kind = '', key = ''] = /^(\S+) (.*)$/.exec(entry.regarding) ?? [];
    const name = key.slice(key.lastIndexOf('/') + 1);
    return {
      at, actor, what: `event ${entry.reason}`,
      object: `${kind.toLowerCase()}/${name}`, detail: entry.message,
    };
  }
  const { verb, subresource, watch, resource, name, changed = {} } = entry;
  const { code = 0, reason, message } = entry;
  if (code >= 400) {
    return {
      at, actor, object: objectName(resource, name),
      what: [verb, subresource].filter(Boolean).join(' '),
      detail: [code, reason, message].filter(Boolean).join(' '),
    };
  }
  const what = doneBy(verb, subresource, {
    wasThere: watch !== 'ADDED', isThere: watch !== 'DELETED',
  });
  return {
    at, actor, what, object: objectName(resource, name),
    detail: changesText(changed),
  };
}
