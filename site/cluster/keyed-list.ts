// Keyed rendering for lists that update many times a second. Each item keeps
// its DOM element, and therefore the keyboard focus.

/** The JSON of the item that each element last rendered. */
const states = new WeakMap<Element, string>();

export interface ItemRenderer<T> {
  key(item: T): string;
  make(item: T): HTMLElement;
  /** Called when an item differs from what its element last rendered. */
  update(element: HTMLElement, item: T): void;
}

/** Updates `list` to contain one element per item, in order. */
export function fill<T>(
  list: Element, items: readonly T[], { key, make, update }: ItemRenderer<T>,
): void {
  const known = new Map<string, HTMLElement>();
  for (const child of list.children) {
    known.set((child as HTMLElement).dataset['key'] ?? '',
      child as HTMLElement);
  }
  let next = list.firstElementChild;
  for (const item of items) {
    const name = key(item);
    let element = known.get(name);
    known.delete(name);
    if (element === undefined) {
      element = make(item);
      element.dataset['key'] = name;
    }
    const state = JSON.stringify(item);
    if (states.get(element) !== state) {
      update(element, item);
      states.set(element, state);
    }
    if (element === next) next = next.nextElementSibling;
    else list.insertBefore(element, next);
  }
  for (const old of known.values()) old.remove();
}

/** Creates an element with a class and plain text. The text is never parsed as
 *  HTML. */
export function part(
  name: string, className = '', text = '',
): HTMLElement {
  const element = document.createElement(name);
  if (className !== '') element.className = className;
  if (text !== '') element.textContent = text;
  return element;
}
