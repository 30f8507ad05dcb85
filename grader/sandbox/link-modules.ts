// Links compiled modules into an exercise's `Ground`, which is the sandbox
// program without the learner's file. Most modules are the same for every
// exercise, so the site ships them once and links them in the browser. That is
// why this file must not import the TypeScript compiler.

import type { ModuleText } from './sandbox.ts';
import type { Ground } from './index.ts';

/** A module's JavaScript, split wherever it refers to another module. Even
 *  entries are code, and odd entries are the paths of the modules referred
 *  to. */
export type ModuleTemplate = readonly string[];

/** Templates by the path of their source file. */
export type ModuleTemplates = Readonly<Record<string, ModuleTemplate>>;

/** A piece of source code: literal text, or a placeholder for a compiled
 *  module. */
export type Section = string | { readonly path: string };

/** A sandbox program without the learner's file, before its modules are linked
 *  in. This form is plain JSON, and refers to the modules by path. */
export interface UnlinkedGround extends Omit<Ground, 'modules'> {
  /** The main module, without its source code. */
  readonly main: Omit<ModuleText, 'parts'>;
  /** The main module's source code, with placeholders for compiled modules. */
  readonly sections: readonly Section[];
  /** The modules that a learner's file imports. */
  readonly facades: readonly ModuleText[];
}

/** Returns the name of the variable that holds a module's exports in the linked
 *  sandbox program. `position` is the module's index in link order. */
export function moduleVariable(position: number): string {
  return `$${position}`;
}

/** The paths of the modules to link, in dependency order. */
export function modulePaths({ sections }: UnlinkedGround): string[] {
  return sections.flatMap((section) => (
    typeof section === 'string' ? [] : [section.path]
  ));
}

/** Links the compiled modules. Throws if `templates` lacks a required one. */
export function linkGround(
  unlinked: UnlinkedGround, templates: ModuleTemplates,
): Ground {
  const variables = new Map(modulePaths(unlinked)
    .map((path, position) => [path, moduleVariable(position)]));
  const textOf = (section: Section): string => {
    if (typeof section === 'string') return section;
    const template = templates[section.path];
    if (template === undefined) {
      throw new Error(`cannot link the sandbox: ${section.path} is missing`);
    }
    return template
      .map((entry, at) => (at % 2 === 0 ? entry : variables.get(entry)))
      .join('');
  };
  const { main, sections, facades, ...rest } = unlinked;
  const { name, ...links } = main;
  const parts = [sections.map(textOf).join('')];
  return { modules: [{ name, parts, ...links }, ...facades], ...rest };
}
