// The workbench section that runs one scenario with both the learner's
// component and the built-in one. Step descriptions may quote the learner's
// code, so they are always escaped.
import type { SideBySide } from '../../grader/judge/side-by-side.ts';
import type { PairedStep } from '../../grader/verdict/verdict.ts';
import { html } from '../../engine/entry/drawing.ts';
import type { Html } from '../../engine/entry/drawing.ts';
import { capital } from '../client/capitalize.ts';
import { isLoadFailure } from '../client/load-failure.ts';
import type { Bench } from './context.ts';
import { laneName } from './run-comparison-timeline.ts';
import { cell, picture } from './paired-view.ts';
import type { PairOptions } from './paired-view.ts';

/** Runs the scenario with the learner's component and with the built-in one.
 *  Shows both runs, unless a newer grading result has arrived in the
 *  meantime. */
export async function showSideBySide(
  bench: Bench, play: () => Promise<SideBySide>, isCurrent: () => boolean,
): Promise<void> {
  const body = bench.part('.both-body');
  const put = (says: string, markup = html``): void => {
    if (!isCurrent()) return;
    bench.part('.both-says').textContent = says;
    body.innerHTML = markup.text;
  };
  put('Playing both runs.');
  try {
    const both = await play();
    const width = bench.part('.both').clientWidth;
    put(both.sentence,
      bothView(both, { own: bench.data.actor, id: 'both', width }));
  } catch (error) {
    // Omit the reason if a file failed to load, because an error banner already
    // explains that.
    const why = isLoadFailure(error) ? '.'
      : `: ${error instanceof Error ? error.message : String(error)}`;
    put(`Nothing was played${why}`);
  }
}

export function bothView(both: SideBySide, options: PairOptions): Html {
  const { steps, focus: [from, to], other, scenario, seed } = both;
  const shown = steps.slice(from, to);
  return html`<div class="paired" tabindex="0" role="group"
    aria-label="Both runs of ${scenario}"><div class="side"><p><span
    class="tag yours">yours</span> ${scenario}, seed ${seed}</p>${
    picture(shown, 'yours', options)}</div><div class="side"><p><span
    class="tag">${other}</span> same scenario, same seed</p>${
    picture(shown, 'reference', options)}</div></div>
    <table class="paired-table"><caption class="hidden">Both runs of ${
    scenario}, step by step</caption><thead><tr><th scope="col">Time, s</th><th
    scope="col">Yours</th><th scope="col">${capital(other)}</th></tr></thead>
    <tbody>${folded(steps.slice(0, from), 'earlier')}${
    shown.map((step) => row(step))}${
    folded(steps.slice(to), 'later')}</tbody></table>`;
}

function folded(steps: readonly PairedStep[], when: string): Html {
  if (steps.length < 2) return html`${steps.map((step) => row(step))}`;
  const group = `both-${when}`;
  return html`<tr class="equal"><th scope="row" class="mono">${
    timeOf(steps[0]!)}</th><td colspan="2"><button type="button"
    data-opens="${group}">${
    steps.length} ${when} steps, show</button></td></tr>${
    steps.map((step) => row(step, group))}`;
}

function row(step: PairedStep, group?: string): Html {
  const who = html`<span class="who">${laneName(step.actor)}</span> `;
  return html`<tr class="${!step.isEqual && 'apart'}"${
    group !== undefined && html` hidden data-group="${group}"`}><th scope="row"
    class="mono">${!step.isEqual && html`<span role="img"
    aria-label="differs">≠</span> `}${timeOf(step)}</th><td>${who}${
    cell(step, 'yours')}</td><td>${who}${cell(step, 'reference')}</td></tr>`;
}

function timeOf({ at }: PairedStep): string {
  return (at / 1000).toFixed(3);
}
