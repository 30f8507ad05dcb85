// SVG primitives for all illustrations: text, rectangles, paths and groups.
// Colors are CSS variables, so illustrations follow the page's theme.
import { html } from '../../engine/entry/drawing.ts';
import type { Html } from '../../engine/entry/drawing.ts';

export type Point = readonly [x: number, y: number];
export type Markup = string | Html | readonly (string | Html)[];

/** The theme's colors, named by purpose. */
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

/** Rounds a coordinate to one decimal, which is enough for any screen. */
export function short(value: number): number {
  return Math.round(value * 10) / 10;
}

/** Draws text. `looks` is a list of CSS classes from
 *  styles/illustrations.css. */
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
  /** Uses round line caps, which dotted lines need. */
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

/** Wraps markup in a group that translates it to (x, y) and scales it. */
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
