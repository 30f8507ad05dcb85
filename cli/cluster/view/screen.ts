// Fits the live view of `clusterwright cluster` in the terminal, below the
// banner.

import { pictureLines } from '../../play/render-frame.ts';
import type { Picture } from '../../play/frames.ts';
import type { Look } from '../../terminal/terminal.ts';
import { counted } from '../../terminal/wrap.ts';

/** Returns the screen's lines. If listing every Pod would take more than `room`
 *  lines, shows only a Pod count for each node. */
export function screenLines(
  banner: readonly string[], picture: Picture, look: Look, room: number,
): readonly string[] {
  // Drop the first line of `pictureLines`, because it shows a clock that would
  // change on every redraw.
  const linesOf = (shown: Picture): readonly string[] =>
    [...banner, ...pictureLines(shown, look).slice(1)];
  if (linesOf({ ...picture, told: [] }).length <= room) return linesOf(picture);
  const nodes = picture.census.nodes.map((node) => ({
    ...node, label: `${node.label}, ${counted(node.pods.length, 'Pod')}`,
    pods: [],
  }));
  return linesOf({ ...picture, census: { ...picture.census, nodes } });
}
