// Writes verdicts in formats for people and for grading platforms.

export { annotations } from './annotations.ts';
export { classroom50, fromEnvironment } from './classroom50.ts';
export { FORMATS } from './formats.ts';
export type { Format } from './formats.ts';
export { keySentence } from './key.ts';
export { markdown } from './markdown.ts';
export { REVEALS, revealed } from './reveal.ts';
export type { Reveal } from './reveal.ts';
export { grouped } from './table.ts';
export { totalOf } from './tests.ts';
