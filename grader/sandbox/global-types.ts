// Type declarations for the globals that the sandbox removes. With these, the
// editor's error message says what to use instead, rather than suggesting the
// DOM type library.

import { INSTEAD, METHODS_INSTEAD } from './globals.ts';

/** Globals that the sandbox removes but TypeScript's standard library declares.
 *  They cannot be redeclared, because the library's declarations take
 *  precedence. */
const OF_LIBRARY: readonly string[] = [
  'Atomics', 'Date', 'FinalizationRegistry', 'Function', 'Intl',
  'SharedArrayBuffer', 'WeakRef', 'eval',
];

/** The declaration of the sandbox's `console`, for the editor. */
export const CONSOLE_TYPES = `/** Writes to the component's log, as
 *  ctx.log does. */
declare var console: {
${['debug', 'error', 'info', 'log', 'warn'].map((name) =>
    `  ${name}(...values: readonly unknown[]): void;`).join('\n')}
};
`;

/** Returns the contents of a .d.ts file for the removed globals. The advice is
 *  part of the type's name, so that it appears in errors: "Property 'log' does
 *  not exist on type 'NotThere<"use ctx.log">'". */
export function globalTypes(): string {
  const variables = Object.entries(INSTEAD)
    .filter(([name]) => !OF_LIBRARY.includes(name))
    .map(([name, instead]) => `declare var ${name}: ${notThere(instead)};`);
  const date = notThere(INSTEAD['Date']!);
  const methods = Object.keys(METHODS_INSTEAD);
  const ofMath = methods.filter((name) => name.startsWith('Math.'));
  const ofText = methods.filter((name) => !name.includes('.'));
  return `interface NotThere<Instead extends string> {
  readonly instead: Instead;
}
${variables.join('\n')}
${CONSOLE_TYPES}interface DateConstructor {
  new (...parts: readonly unknown[]): ${date};
  now(): ${date};
}
${lacking('Math', ofMath)}
${lacking('String', ofText)}
${lacking('Number', ['toLocaleString'])}
`;
}

/** Augments a built-in interface so that the given methods return
 *  `NotThere`. */
function lacking(type: string, methods: readonly string[]): string {
  const lines = methods.map((name) => {
    const given = notThere(METHODS_INSTEAD[name]!);
    return `  ${name.replace('Math.', '')}(...values: unknown[]): ${given};`;
  });
  return `interface ${type} {\n${lines.join('\n')}\n}`;
}

function notThere(instead: string): string {
  return `NotThere<${JSON.stringify(instead)}>`;
}
