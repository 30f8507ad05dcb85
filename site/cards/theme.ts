// Colours and lettering as the stylesheets have them. A picture in a file has
// no stylesheet, so its variables and classes are replaced by what they say.
import { readFileSync } from 'node:fs';

export type Family = 'sans' | 'serif' | 'mono';

/** Lettering as a class of art.css sets it; `spacing` is in em. */
export interface Look {
  readonly size: number;
  readonly weight: number;
  readonly family: Family;
  readonly fill: string;
  readonly anchor: string;
  readonly spacing: number;
}

const TOKENS = 'site/styles/tokens.css';
const LETTERING = 'site/styles/art.css';

function declarations(text: string): [name: string, value: string][] {
  return [...text.matchAll(/([\w-]+):\s*([^;{}]+);/g)]
    .map(([, name = '', value = '']) => [name, value.trim()]);
}

/** Returns the light theme's colors by variable name, such as '--ink'. They are
 *  in the first rule of the stylesheet. */
function lightColors(): ReadonlyMap<string, string> {
  const css = readFileSync(TOKENS, 'utf8');
  const first = css.slice(css.indexOf(':root {'), css.indexOf('}'));
  return new Map(declarations(first));
}

/** Reads what a declaration changes of a look. */
function changeBy([name, value]: readonly [string, string]): Partial<Look> {
  switch (name) {
    case 'font': return { size: Number.parseFloat(value) };
    case 'font-size': return { size: Number.parseFloat(value) };
    case 'font-weight': return { weight: Number(value) };
    case 'font-family': return {
      family: /^var\(--(\w+)\)$/.exec(value)?.[1] as Family,
    };
    case 'letter-spacing': return { spacing: Number.parseFloat(value) };
    case 'text-anchor': return { anchor: value };
    case 'fill': return { fill: value };
    default: throw new Error(`${LETTERING}: a file has no "${name}"`);
  }
}

export class Theme {
  readonly #colours: ReadonlyMap<string, string>;
  readonly #classes: readonly (readonly [string, Partial<Look>])[];

  constructor() {
    this.#colours = lightColors();
    const rules = readFileSync(LETTERING, 'utf8')
      .matchAll(/\.art (text|\.\w+) \{([^}]+)\}/g);
    this.#classes = [...rules].map(([, name = '', text = '']) => [
      name, Object.assign({}, ...declarations(text).map(changeBy)),
    ]);
  }

  /** Puts its value in the place of each variable. */
  resolve(markup: string): string {
    return markup.replace(/var\((--[\w-]+)\)/g, (_, name: string) => {
      const value = this.#colours.get(name);
      if (value === undefined) throw new Error(`${TOKENS} has no ${name}`);
      return value;
    });
  }

  /** 't26 mid bold', with later rules before earlier ones, as in a page. */
  lookOf(classes: string): Look {
    const names = ['text', ...classes.split(' ').filter(Boolean)
      .map((name) => `.${name}`)];
    const known = this.#classes.filter(([name]) => names.includes(name));
    return Object.assign({
      size: 13, weight: 400, family: 'sans', fill: 'var(--ink)',
      anchor: 'start', spacing: 0,
    }, ...known.map(([, change]) => change));
  }
}
