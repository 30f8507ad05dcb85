// Reads colors and text styles from the site's stylesheets. Standalone SVG
// files have no stylesheet, so their variables and classes must be resolved.
import { readFileSync } from 'node:fs';

export type Family = 'sans' | 'serif' | 'mono';

/** A text style as defined by the classes in illustrations.css. `spacing` is in
 *  em. */
export interface TextStyle {
  readonly size: number;
  readonly weight: number;
  readonly family: Family;
  readonly fill: string;
  readonly anchor: string;
  readonly spacing: number;
}

const TOKENS = 'site/styles/tokens.css';
const LETTERING = 'site/styles/illustrations.css';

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

/** Converts one CSS declaration to the text style property that it sets. */
function changeBy(
  [name, value]: readonly [string, string],
): Partial<TextStyle> {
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
  readonly #classes: readonly (readonly [string, Partial<TextStyle>])[];

  constructor() {
    this.#colours = lightColors();
    const rules = readFileSync(LETTERING, 'utf8')
      .matchAll(/\.art (text|\.\w+) \{([^}]+)\}/g);
    this.#classes = [...rules].map(([, name = '', text = '']) => [
      name, Object.assign({}, ...declarations(text).map(changeBy)),
    ]);
  }

  /** Replaces every CSS variable reference with its value. */
  resolve(markup: string): string {
    return markup.replace(/var\((--[\w-]+)\)/g, (_, name: string) => {
      const value = this.#colours.get(name);
      if (value === undefined) throw new Error(`${TOKENS} has no ${name}`);
      return value;
    });
  }

  /** Returns the style for a class list such as 't26 mid bold'. Later CSS rules
   *  override earlier ones, as in a browser. */
  lookOf(classes: string): TextStyle {
    const names = ['text', ...classes.split(' ').filter(Boolean)
      .map((name) => `.${name}`)];
    const known = this.#classes.filter(([name]) => names.includes(name));
    return Object.assign({
      size: 13, weight: 400, family: 'sans', fill: 'var(--ink)',
      anchor: 'start', spacing: 0,
    }, ...known.map(([, change]) => change));
  }
}
