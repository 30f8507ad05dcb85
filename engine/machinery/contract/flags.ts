// What a component's flags say. Each of them has a value: the cluster gives
// the defaults (cluster/flags.ts) and refuses what is no number or duration.

import { assert } from '../../kernel/assert.ts';
import { parseDuration } from '../api/duration.ts';
import type { Millis } from '../api/meta.ts';
import type { Component } from './component.ts';

export type Flags = Readonly<Record<string, string>>;

/** Component that looks at its flags before a cluster is made. */
export interface CheckedComponent extends Component {
  /** Throws an Error with a sentence for flags with which it cannot start. */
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
