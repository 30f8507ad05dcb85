// Offers to explain a scheduler's decision: a button that asks "Why node-2?",
// and the table behind it, which is drawn when it is opened.
import type { WhyMatrix } from './drawing.ts';

/** Returns whether there is anything to explain at this step. */
export function offerWhy(
  frame: HTMLElement, matrix: WhyMatrix | undefined, isOpen: boolean,
): boolean {
  const button = frame.querySelector<HTMLButtonElement>('[data-pane=why]');
  if (button === null) return false;
  // Hidden buttons keep their place, so that nothing moves.
  button.disabled = matrix === undefined;
  if (matrix === undefined) return false;
  const question = questionOf(matrix);
  button.dataset['name'] = question;
  if (isOpen) void draw(frame, matrix);
  else button.textContent = question;
  return true;
}

export function questionOf({ chosen }: Pick<WhyMatrix, 'chosen'>): string {
  return `Why ${chosen ?? 'none'}?`;
}

async function draw(frame: HTMLElement, matrix: WhyMatrix): Promise<void> {
  const { answerView, matrixTable } = await import('./drawing.ts');
  const view = frame.querySelector('[data-view=why]')!;
  view.innerHTML = `<div class="answer-text">${answerView(matrix).text}</div>${
    matrixTable(matrix).text}`;
}
