// Compiles learner code into a program and runs it in a sandbox.

export { CONSOLE_TYPES, globalTypes } from './global-types.ts';
export { INSTEAD, METHODS_INSTEAD } from './globals.ts';
export { newerSyntax } from './unsupported-syntax.ts';
export { ProgramSandbox } from './program-sandbox.ts';
export type {
  Deadlines, RealmHost, RealmThread, WallClock,
} from './program-sandbox.ts';
export { compileGround, groundOf, programOf } from './program.ts';
export type { CompiledGround, Ground, LearnerFile } from './program.ts';
export { stripTypes } from './strip.ts';
export { edited } from './text-edits.ts';
export type { Edit } from './text-edits.ts';
