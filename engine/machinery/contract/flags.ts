// Reads a component's command-line flags. Every flag has a value, because the
// cluster supplies the defaults (cluster/flags.ts) and rejects malformed
// numbers and durations.

import { assert } from '../../kernel/assert.ts';
import { parseDuration } from '../api/duration.ts';
import type { Millis } from '../api/meta.ts';
import type { Component } from './component.ts';

export type Flags = Readonly<Record<string, string>>;

/** A component that validates its flags before the cluster is built. */
export interface CheckedComponent extends Component {
  /** Throws if the component cannot start with these flags. */
  readonly checkFlags: (flags: Flags) => void;
}

export function textOf(flags: Flags, name: string): string {
  const text = flags[name];
  assert(text !== undefined, `${name} has no default in cluster/flags.ts`);
  return text;
}

export function numberOf(flags: Flags, name: string): number {
  return Number(textOf(flags, name));
}

export function durationOf(flags: Flags, name: string): Millis {
  const ms = parseDuration(textOf(flags, name));
  assert(ms !== undefined, `${name} is no duration: ${flags[name]}`);
  return ms;
}
