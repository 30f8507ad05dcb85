// Labels for the ferry shop illustration, either in everyday words or with
// Kubernetes names.
import type { Millis } from '../../engine/index.ts';
import type { Machine } from './shop-state.ts';

export function machineName(
  { number, node }: Pick<Machine, 'node' | 'number'>, hasNames: boolean,
): string {
  return hasNames ? node : `Machine ${number}`;
}

/** The width of one character in the small monospace font, in pixels. */
const LETTER = 7.3;

/** Returns a Pod's name, or only its suffix if the name is wider than
 *  `room`. */
export function podName(pod: string, room: number): string {
  const name = pod.slice(pod.lastIndexOf('/') + 1);
  return name.length * LETTER < room ? name
    : `…${name.slice(name.lastIndexOf('-'))}`;
}

/** Formats a duration, such as '31 s' or '6 min'. */
export function seconds(ms: Millis): string {
  const whole = Math.floor(ms / 1_000);
  return whole < 120 ? `${whole} s` : `${Math.floor(whole / 60)} min`;
}

/** Joins names as alternatives: 'A', 'A or B', or 'A, B or C'. */
export function oneOf(names: readonly string[]): string {
  const [last = 'nobody', ...others] = [...names].reverse();
  return others.length === 0 ? last
    : `${others.reverse().join(', ')} or ${last}`;
}
