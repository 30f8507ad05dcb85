// Chooses the next exercise, for `list`, `watch` and the verdict text.

import { places } from '../course/course.ts';
import type { Place } from '../course/course.ts';
import type { Standing } from './standing.ts';

/** Returns the first exercise not yet passed. `besides` skips the exercise just
 *  graded, since not every pass is saved to the progress file. */
export function nextPlace(
  standing: Standing, besides?: Place,
): Place | undefined {
  return places().find(({ slug }) => slug !== besides?.slug
    && !standing.of(slug).hasPassed);
}
