// Writes verdicts in formats for people and for grading platforms.

export { annotations } from './github-annotations.ts';
export { classroom50, fromEnvironment } from './classroom50.ts';
export { FORMATS } from './formats.ts';
export type { Format } from './formats.ts';
export { keySentence } from './seed-key.ts';
export { markdown } from './markdown.ts';
export { REVEALS, revealed } from './failure-detail.ts';
export type { Reveal } from './failure-detail.ts';
export { grouped } from './class-table.ts';
export { totalOf } from './test-results.ts';
