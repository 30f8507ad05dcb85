// Divides the home page demo into phases (chapters), based on which nodes are
// down and whether Kubernetes has noticed. Each phase has a caption and a
// segment on the time slider.
import type { Millis } from '../../engine/index.ts';
import type { FilmReader } from '../run-history/reader.ts';
import { shopAt, turnsOf } from '../ferry-shop/shop-state.ts';
import type { Shop } from '../ferry-shop/shop-state.ts';

export type Chapter =
  | 'well'
  /** A node has lost power, and Kubernetes has not noticed yet. */
  | 'unseen'
  /** Kubernetes has noticed the failed node but has not replaced its Pod
   *  yet. */
  | 'seen'
  | 'replaced'
  | 'all-unseen' | 'all-seen'
  /** All nodes have power again, but not all nodes and Pods are ready yet. */
  | 'returns';

export interface Phase {
  readonly chapter: Chapter;
  readonly from: Millis;
  readonly to: Millis;
}

/** The number of replicas in the demo's scenario, shop.txt. */
const COUNTERS = 3;
/** A phase shorter than this is merged into the next phase, because it would
 *  only flash by. */
const STRETCH_MS_MIN = 3_000;

export function chapterOf({ machines, sellsAt }: Shop): Chapter {
  const dark = machines.filter(({ darkFor }) => darkFor !== undefined);
  const isUnseen = dark.some(({ believes }) => believes === 'True');
  const sells = sellsAt.length >= COUNTERS;
  if (dark.length === 0) {
    return sells && machines.every(({ believes }) => believes === 'True')
      ? 'well' : 'returns';
  }
  if (dark.length === machines.length) {
    return isUnseen ? 'all-unseen' : 'all-seen';
  }
  return isUnseen ? 'unseen' : sells ? 'replaced' : 'seen';
}

/** Divides a time range into phases, merging very short ones into the next. */
export function stretchesOf(
  reel: FilmReader, from: Millis, to: Millis,
): readonly Phase[] {
  const stretches: Phase[] = [];
  const times = [from, ...turnsOf(reel.film, from, to)];
  for (const [index, time] of times.entries()) {
    const end = times[index + 1] ?? to;
    const chapter = chapterOf(shopAt(reel, time));
    let begin = time;
    const last = stretches.at(-1);
    const isShort = last !== undefined
      && last.to - last.from < STRETCH_MS_MIN && last.chapter !== chapter;
    if (isShort) begin = stretches.pop()!.from;
    const before = stretches.at(-1);
    if (before?.chapter === chapter) {
      stretches[stretches.length - 1] = { ...before, to: end };
    } else stretches.push({ chapter, from: begin, to: end });
  }
  return stretches;
}
