// The storage format for a learner's code and progress.

export { keptOf, newestFirst } from './file-history.ts';
export { encodingOf } from './encoding.ts';
export { FILE_BYTES_MAX, LINK_BYTES_MAX } from './limits.ts';
export { currentOf, mergedExercise, withText } from './merge.ts';
export {
  PROGRESS_VERSION, ProgressError, readProgress, replaySchema,
} from './schema.ts';
export type { ExerciseProgress, Progress, Written } from './schema.ts';
export { modernisedExercise } from './migrate-v1.ts';
export { without } from './omit.ts';
