// In which order a part of the course is taken. Lessons stand in the order of
// their numbers, and so do exercises, because a later stage builds on an
// earlier one. Each exercise comes as soon as the lessons that lead to it are
// read.

interface OrderedLesson {
  readonly slug: string;
  readonly number: number;
  /** Slugs of the exercises that it leads to. */
  readonly leads: readonly string[];
}

interface OrderedExercise {
  readonly slug: string;
  readonly number: number;
  /** Slugs of the lessons that it builds on. */
  readonly needs: readonly string[];
}

/** The lessons and exercises of one part, in the order to take them in. */
export function inOrder<L extends OrderedLesson, E extends OrderedExercise>(
  lessons: readonly L[], exercises: readonly E[],
): (L | E)[] {
  const toRead = lessons.toSorted((a, b) => a.number - b.number);
  const steps: (L | E)[] = [];
  for (const exercise of exercises.toSorted((a, b) => a.number - b.number)) {
    const last = toRead.findLastIndex(({ slug, leads }) => (
      leads.includes(exercise.slug) || exercise.needs.includes(slug)
    ));
    steps.push(...toRead.splice(0, last + 1), exercise);
  }
  return [...steps, ...toRead];
}
