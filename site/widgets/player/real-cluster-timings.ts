// Adds timings recorded on a real cluster to the event table, next to the
// matching simulated events.
import { html, stopsOf, timeText } from '../../../engine/entry/drawing.ts';
import type { Html } from '../../../engine/entry/drawing.ts';
import type { PlayerData, RecordedStep } from './data.ts';

/** The tolerance for matching a step recorded on a real cluster to a simulated
 *  event. The step's `at` is taken from the same simulation's event log, so the
 *  two times differ only by rounding. */
const SAME_MS = 1;

/** Steps recorded on a real cluster, keyed by the index of a simulated event.
 *  `with` holds the step that matches each event. `after` holds the steps that
 *  follow the event and have no match. */
export interface MatchedSteps {
  readonly with: ReadonlyMap<number, RecordedStep>;
  readonly after: ReadonlyMap<number, readonly RecordedStep[]>;
}

export function besideOf(data: PlayerData): MatchedSteps {
  const stops = stopsOf(data);
  const matched = new Map<number, RecordedStep>();
  const after = new Map<number, RecordedStep[]>();
  let last = -1;
  for (const step of data.recorded?.steps ?? []) {
    const index = stops.findIndex(({ event }, at) => !matched.has(at)
      && step.at !== undefined && Math.abs(event.arrives - step.at) < SAME_MS);
    if (index !== -1) {
      matched.set(index, step);
      last = Math.max(last, index);
      continue;
    }
    const at = step.at === undefined ? last
      : stops.findLastIndex(({ event }) => event.arrives <= step.at!);
    after.set(at, [...after.get(at) ?? [], step]);
  }
  return { with: matched, after };
}

export function recordedCell(step: RecordedStep | undefined): Html {
  return html`<td class="real mono">${step && html`<span title="${step.label}"
    >${timeText(step.t)}</span>`}</td>`;
}

/** Renders a table row for a recorded step that has no simulated
 *  counterpart. */
export function recordedRow(step: RecordedStep): Html {
  return html`<tr class="real-row"><td></td><td colspan="5">in the recording: ${
    step.label}</td><td class="real mono">${timeText(step.t)}</td></tr>`;
}
