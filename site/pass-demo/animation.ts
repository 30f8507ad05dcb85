// Plays the demo that is shown after the learner passes an exercise. The demo
// runs once and lasts eight seconds. Users who prefer reduced motion see only
// the final frame.
import { FilmReader } from '../run-history/reader.ts';
import type { Millis } from '../../engine/index.ts';
import { picture } from './draw-frame.ts';
import type { ShopRun } from './run-result.ts';

const LASTS_MS = 8_000;
/** The fraction of the animation's duration that shows the learner's component
 *  doing its work. The rest shows the application serving requests
 *  afterward. */
const WORK = 0.55;
const SAILS_FROM = 0.84;
/** The minimum time between frames. A higher rate would look no different. */
const FRAME_MS = 30;

const reduced = matchMedia('(prefers-reduced-motion: reduce)');
const narrow = matchMedia('(width <= 760px)');

/** Maps the animation's progress, from 0 to 1, to simulated time. */
function timeAt({ from, film: { to }, done }: ShopRun, share: number): Millis {
  const worked = done.at(-1)!.at;
  return share < WORK ? from + (worked - from) * share / WORK
    : worked + (to - worked) * (share - WORK) / (1 - WORK);
}

/** Plays the animation inside `host`. Returns a function that stops it. */
export function playIn(host: HTMLElement, run: ShopRun): () => void {
  const reel = new FilmReader(run.film);
  const speed = (run.done.at(-1)!.at - run.from) / (LASTS_MS * WORK);
  let share = reduced.matches ? 1 : 0;
  const draw = (): void => {
    const sailed = Math.max(0, (share - SAILS_FROM) / (1 - SAILS_FROM));
    host.innerHTML = picture(run, reel, {
      at: timeAt(run, share), sailed, isNarrow: narrow.matches,
    }, speed).text;
  };
  const began = performance.now();
  let drawn = 0;
  let frame = 0;
  const next = (now: number): void => {
    if (now - drawn >= FRAME_MS) {
      drawn = now;
      share = Math.min(1, Math.max(0, now - began) / LASTS_MS);
      draw();
    }
    if (share < 1) frame = requestAnimationFrame(next);
    else host.dataset['over'] = '';
  };
  draw();
  if (share < 1) frame = requestAnimationFrame(next);
  else host.dataset['over'] = '';
  narrow.addEventListener('change', draw);
  return () => {
    cancelAnimationFrame(frame);
    narrow.removeEventListener('change', draw);
  };
}
