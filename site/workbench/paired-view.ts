// Two runs of one scenario, yours and the reference's: drawn on one scale,
// and as a table in which equal events are folded.
import { whenText } from '../../grader/verdict/timeline-labels.ts';
import type { PairedStep } from '../../grader/verdict/verdict.ts';
import { canvas, html, timeText } from '../../engine/entry/drawing.ts';
import type { Html } from '../../engine/entry/drawing.ts';
import { laneName, objectOf, sideLanes, textOf }
  from './run-comparison-timeline.ts';
import type { Side } from './run-comparison-timeline.ts';

/** A panel's width when it is not known, and what surrounds a picture. */
const PANEL = 480;
const AROUND = 34;

export interface PairOptions {
  /** The learner's actor. */
  readonly own: string;
  /** The check's. */
  readonly id: string;
  /** Of the panel; 0 if not known. */
  readonly width: number;
}

export function picture(
  steps: readonly PairedStep[], side: Side, { own, width }: PairOptions,
): Html {
  const data = sideLanes(steps, side, own);
  return canvas(data, {
    width: (width || PANEL) - AROUND,
    selected: '',
    isCompact: true,
  });
}

/** After these a long word may break, and before a capital inside it. */
const BREAKS = /(?<=[a-z\d])(?=[A-Z])|(?<=[=:/.-])(?=\w)/;

/** What a node says of its pressures has no room beside what counts. */
const PRESSURES = /(?:\w+Pressure=\w+ )+(?=Ready=)/;

/** 'KubeletHasSufficientMemory' breaks between its parts, not anywhere. */
function breakable(text: string): Html[] {
  const short = text.replace('-> ', '→ ').replace(PRESSURES, '… ');
  return short.split(BREAKS).map((part, index) => (
    index === 0 ? html`${part}` : html`<wbr>${part}`
  ));
}

export function cell(step: PairedStep, side: Side): Html {
  const found = step[side];
  const when = whenText(step, side);
  const text = found === undefined
    ? html`<i>${when}</i>` : [...breakable(textOf(step, found)), when];
  const mark = side === 'yours' && step.isFirstWrong
    && html`<b class="first-wrong">▼ First wrong step:</b> `;
  return html`${mark}${text}`;
}

function row(step: PairedStep, group?: string): Html {
  const opening = group === undefined
    ? html`<tr class="${step.isFirstWrong && 'wrong'}">`
    : html`<tr hidden data-group="${group}">`;
  const start = html`${opening}<th scope="row" class="mono">${
    (step.at / 1000).toFixed(3)}</th>`;
  const yours = html`<span class="who">${laneName(step.actor)}</span> ${
    cell(step, 'yours')}`;
  // What both runs have stands once, across both columns.
  return step.isEqual
    ? html`${start}<td colspan="2">${yours}</td></tr>`
    : html`${start}<td>${yours}</td><td>${cell(step, 'reference')}</td></tr>`;
}

function closedRows(equal: readonly PairedStep[], group: string): Html[] {
  const [first] = equal;
  if (first === undefined || equal.length < 3) {
    return equal.map((step) => row(step));
  }
  const at = (first.at / 1000).toFixed(3);
  return [
    html`<tr class="equal"><th scope="row" class="mono">${at}</th><td
      colspan="2"><button type="button" data-opens="${group}">${
      equal.length} equal events, show</button></td></tr>`,
    ...equal.map((step) => row(step, group)),
  ];
}

/** The last step that both runs have before the first wrong one, about the
 *  same object if there is such a step: from there the runs part. */
function lastEqual(steps: readonly PairedStep[]): PairedStep | undefined {
  const wrong = steps.findIndex(({ isFirstWrong }) => isFirstWrong);
  const equal = steps.slice(0, Math.max(0, wrong))
    .filter(({ isEqual }) => isEqual);
  const object = wrong === -1 ? undefined : objectOf(steps[wrong]!);
  return equal.findLast((step) => objectOf(step) === object) ?? equal.at(-1);
}

/** Rows, with stretches of equal steps closed behind a button. */
function rows(steps: readonly PairedStep[], id: string): Html[] {
  const last = lastEqual(steps);
  const all: Html[] = [];
  let equal: PairedStep[] = [];
  const close = (): void => {
    all.push(...closedRows(equal, `${id}-${all.length}`));
    equal = [];
  };
  for (const step of steps) {
    if (step.isEqual && !step.isFirstWrong && step !== last) equal.push(step);
    else {
      close();
      all.push(row(step));
    }
  }
  close();
  return all;
}

export function pairedView(
  pairs: readonly PairedStep[], options: PairOptions,
): Html {
  // A verdict pairs the steps by what they say, so one that only the reference
  // has may stand after a later one of the learner's.
  const steps = [...pairs].sort((a, b) => a.at - b.at);
  const wrong = steps.find(({ isFirstWrong }) => isFirstWrong);
  return html`<div class="paired" tabindex="0" role="group"
    aria-label="Both runs"><div class="side"><p><span
    class="tag yours">yours</span>${wrong && html`<span
    class="first-wrong">▼ first wrong step, ${timeText(wrong.at)}${
    wrong.yours === undefined && `: ${whenText(wrong, 'yours')}`}</span>`}</p>
    ${picture(steps, 'yours', options)}</div><div class="side"><p><span
    class="tag">reference</span> same scenario, same seed</p>${
    picture(steps, 'reference', options)}</div></div>
    <table class="paired-table"><caption class="hidden">Both runs, step by
    step</caption><thead><tr><th scope="col">Time, s</th><th
    scope="col">Yours</th><th scope="col">Reference</th></tr></thead><tbody>${
    rows(steps, options.id)}</tbody></table>`;
}
