// Keeps the focused prompt scrolled into view while the content above it grows.

/** The space to keep visible below the command prompt, in pixels. Closer to the
 *  bottom of the window, other elements may cover the prompt. */
const ROOM = 200;

/** Scrolls the focused form into view when an element in `above` is resized. */
export function keepInView(
  form: HTMLElement, above: readonly Element[],
): void {
  const sizes = new ResizeObserver(() => {
    if (!form.contains(document.activeElement)) return;
    const { top, bottom } = form.getBoundingClientRect();
    if (top >= 0 && bottom + ROOM <= innerHeight) return;
    form.scrollIntoView({ block: 'nearest', behavior: 'instant' });
  });
  for (const part of above) sizes.observe(part);
}
