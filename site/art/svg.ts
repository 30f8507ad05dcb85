// Pieces that every picture is made of: words, boxes, lines and groups, as
// markup. Colours are the page's own variables, so a picture follows the theme.
import { html } from '../../engine/entry/drawing.ts';
import type { Html } from '../../engine/entry/drawing.ts';

export type Point = readonly [x: number, y: number];
export type Markup = string | Html | readonly (string | Html)[];

/** Colours of the design, by what they mean. */
export const INK = 'var(--ink)';
export const EDGE = 'var(--edge)';
export const SURFACE = 'var(--surface)';
export const SUNKEN = 'var(--sunken)';
export const PAPER = 'var(--paper)';
export const IDLE = 'var(--idle)';
export const CHANGED = 'var(--changed)';
export const UNLIT = 'var(--unlit)';
export const ON_UNLIT = 'var(--on-unlit)';
export const YOURS = 'var(--yours)';
export const TROUBLE = 'var(--trouble)';
export const OK = 'var(--ok)';

/** One decimal is more than a screen shows. */
export function short(value: number): number {
  return Math.round(value * 10) / 10;
}

/** `looks`: classes of styles/art.css. */
export function words(
  x: number, y: number, what: Markup, looks = '',
): Html {
  return html`<text x="${short(x)}" y="${short(y)}"${
    looks && html` class="${looks}"`}>${what}</text>`;
}

export interface Line {
  readonly stroke?: string;
  readonly width?: number;
  readonly dash?: string;
  readonly fill?: string;
  /** Round ends, as dots need them. */
  readonly isRound?: boolean;
}

function paint({ stroke, width = 1.6, dash, fill, isRound }: Line): Html {
  return html` fill="${fill ?? 'none'}"${stroke && html` stroke="${stroke
  }" stroke-width="${width}"`}${dash && html` stroke-dasharray="${dash}"`}${
    isRound && html` stroke-linecap="round"`}`;
}

export function path(d: string, line: Line = {}): Html {
  return html`<path d="${d}"${paint(line)}/>`;
}

export interface Box extends Line {
  readonly round?: number;
}

export function box(
  x: number, y: number, width: number, height: number,
  { round = 0, ...line }: Box = {},
): Html {
  return html`<rect x="${short(x)}" y="${short(y)}" width="${short(width)
  }" height="${short(height)}"${round > 0 && html` rx="${round}"`}${
    paint(line)}/>`;
}

export function disc(
  x: number, y: number, radius: number, line: Line,
): Html {
  return html`<circle cx="${short(x)}" cy="${short(y)}" r="${radius}"${
    paint(line)}/>`;
}

/** Puts a picture elsewhere, and in another size. */
export function moved(
  x: number, y: number, what: Markup, scale = 1,
): Html {
  const size = scale === 1 ? '' : ` scale(${scale})`;
  return html`<g transform="translate(${short(x)} ${short(y)})${size}">${
    what}</g>`;
}

export function polygon(points: readonly Point[]): string {
  return `M${points.map(([x, y]) => `${short(x)} ${short(y)}`).join('L')}Z`;
}
