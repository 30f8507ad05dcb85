// Animates the reader's chosen request through the API server's pipeline
// stages.
import { chosen, renew, storyView } from '../panel/panel.ts';
import type { Panel } from '../panel/panel.ts';
import { corridorView, stopsOf } from './stages-view.ts';
import { visitTold, WAITING } from './captions.ts';
import {
  MANIFEST_GROUP, resultView, SENDER_GROUP, sentView,
} from './view.ts';
import type { Visit, Visits } from './request-result.ts';

const GUARD_MS = 450;

const reduced = matchMedia('(prefers-reduced-motion: reduce)');

export function attach(frame: HTMLElement, data: unknown): Panel {
  const visits = data as Visits;
  const current = (): Visit => (
    visits[chosen(frame, SENDER_GROUP)]![chosen(frame, MANIFEST_GROUP)]!);
  let timer: ReturnType<typeof setTimeout> | undefined;

  function show(visit: Visit, reached: number): void {
    renew(frame, { '.corridor': corridorView(visit, reached) });
    if (reached < stopsOf(visit)) {
      timer = setTimeout(() => show(visit, reached + 1), GUARD_MS);
      return;
    }
    renew(frame, {
      '.story': storyView(visitTold(visit)), '.result': resultView(visit),
    });
  }

  /** Resets the widget to show the selected request waiting, unsent, before the
   *  first pipeline stage. */
  function changed(): void {
    clearTimeout(timer);
    renew(frame, {
      '.story': storyView(WAITING), '.corridor': corridorView(current(), 0),
      '.sent': sentView(current()), '.result': resultView(),
    });
  }

  function pressed(): void {
    changed();
    const visit = current();
    show(visit, reduced.matches ? stopsOf(visit) : 0);
  }

  return { changed, pressed };
}
