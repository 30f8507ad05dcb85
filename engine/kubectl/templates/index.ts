// The entry point for `-o` output formats, JSONPath and templates.

export { relaxedPath, sortedBy } from './columns.ts';
export { findAll } from '../../machinery/formats/json-path-evaluator.ts';
export type { Part } from '../../machinery/formats/json-path.ts';
export { outputOf } from './printers.ts';
export type { Output } from './printers.ts';
