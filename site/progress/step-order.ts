// Merges the lessons and exercises of one part of the course into a single
// sequence. Lessons keep their numeric order, as do exercises, because later
// ones build on earlier ones. Each exercise comes right after its last
// prerequisite lesson.

interface OrderedLesson {
  readonly slug: string;
  readonly number: number;
  /** The slugs of the exercises that this lesson prepares for. */
  readonly leads: readonly string[];
}

interface OrderedExercise {
  readonly slug: string;
  readonly number: number;
  /** The slugs of the lessons that this exercise builds on. */
  readonly needs: readonly string[];
}

/** Returns the lessons and exercises of one part of the course, in the order in
 *  which a learner should take them. */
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
