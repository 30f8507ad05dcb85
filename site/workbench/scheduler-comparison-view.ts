// Renders the comparison of the learner's scheduler with a real one. The
// messages match the CLI's. They may quote the learner's code, so they are
// always escaped.
import type {
  ComparisonWords, SumWords, TableProgress, TableWords,
} from '../../grader/parity/scheduler/index.ts';
import { html } from '../../engine/entry/drawing.ts';
import type { Html } from '../../engine/entry/drawing.ts';
import { capital } from '../client/capitalize.ts';
import { glyph } from './glyph.ts';

/** Renders the progress bar. `progress` is undefined until the comparison
 *  starts. */
export function meterView(progress: TableProgress | undefined): Html {
  const { done = 0, of = 1 } = progress ?? {};
  const what = progress === undefined ? 'Preparing.'
    : `Table ${done + 1} of ${of}: ${progress.table}.`;
  return html`<p class="decisions-progress">${what}</p><svg width="100%"
    height="6" aria-hidden="true"><rect class="whole" width="100%" height="6"
    /><rect class="part" y="1" height="4" width="${
    (100 * done / of).toFixed(1)}%"/></svg>`;
}

export function headView({ headline, isAllSame }: ComparisonWords): Html {
  return html`${isAllSame && glyph('pass')} <strong>${headline}</strong>`;
}

/** Renders the body of the scheduler comparison: a summary of how the learner's
 *  decisions differ from the real scheduler's, then the differences for each
 *  recording. */
export function wordsView({ sum, tables }: ComparisonWords): Html {
  return html`${sum && sumView(sum)}${tables.map(tableView)}`;
}

function sumView({ pods, lead, causes }: SumWords): Html {
  return html`<p>${pods}; ${lead}</p><ul>${
    causes.map((cause) => html`<li>${cause}</li>`)}</ul>`;
}

/** Renders the differences for one table of recorded scheduling decisions. The
 *  section is collapsed, unless the learner's code stopped while this table was
 *  being compared. */
function tableView(words: TableWords): Html {
  const { table, pods, configured, differences, ended } = words;
  return html`<details${ended !== undefined && ' open'}><summary><b>${
    table}</b> <span>${pods}</span></summary>${
    configured && html`<p>${configured}.</p>`}${
    differences.length > 0 && html`<dl>${differences.map(({ pod, text }) => (
    html`<dt class="mono">${pod}</dt><dd>${text}</dd>`))}</dl>`}${
    ended && html`<p class="decisions-ended">${capital(ended)}</p>`}</details>`;
}
