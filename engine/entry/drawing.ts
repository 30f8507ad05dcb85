// The entry point for drawing: escaped HTML, timeline graphics and time labels.

export { arrow, diamond, faultMark } from '../timeline/drawing/arrows.ts';
export { canvas, layoutOf } from '../timeline/drawing/canvas.ts';
export type { Layout } from '../timeline/drawing/canvas.ts';
export { Html, html } from '../timeline/drawing/html.ts';
export { Labels } from '../timeline/drawing/labels.ts';
export { fitted } from '../timeline/drawing/truncate-names.ts';
export { shortTime, stopsOf, timeText } from '../timeline/drawing/time.ts';
export type { Stop } from '../timeline/drawing/time.ts';
