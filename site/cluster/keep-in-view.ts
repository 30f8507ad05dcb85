// Keeps the focused prompt scrolled into view while the content above it grows.

/** The margin below the prompt, in pixels, in which other elements may cover
 *  it. */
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
