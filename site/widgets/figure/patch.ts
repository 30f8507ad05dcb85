// Makes an element read as fresh markup does, and leaves alone what is the same
// in both: a button keeps the focus there, and a press that has begun.

/** Tells whether one element may be turned into the other. Buttons of different
 *  objects may not, so that a click under way never hits another object. */
function isSame(old: Node, fresh: Node): boolean {
  if (old.nodeName !== fresh.nodeName) return false;
  return !(old instanceof Element && fresh instanceof Element)
    || old.getAttribute('data-object') === fresh.getAttribute('data-object');
}

export function patch(old: Element, fresh: Element): void {
  for (const { name } of [...old.attributes]) {
    if (!fresh.hasAttribute(name)) old.removeAttribute(name);
  }
  for (const { name, value } of fresh.attributes) {
    if (old.getAttribute(name) !== value) old.setAttribute(name, value);
  }
  patchInside(old, fresh);
}

/** `fresh` is used up. */
export function patchInside(old: ParentNode, fresh: ParentNode): void {
  const nodes = [...fresh.childNodes];
  nodes.forEach((node, index) => {
    const there = old.childNodes[index];
    if (there === undefined) old.append(node);
    else if (!isSame(there, node)) there.replaceWith(node);
    else if (there instanceof Element) patch(there, node as Element);
    else if (there.nodeValue !== node.nodeValue) {
      there.nodeValue = node.nodeValue;
    }
  });
  while (old.childNodes.length > nodes.length) old.lastChild!.remove();
}

/** Makes what is inside an element read as the markup does. */
export function renew(place: Element, text: string): void {
  const fresh = document.createElement('template');
  fresh.innerHTML = text;
  patchInside(place, fresh.content);
}
