// Patches the DOM in place to match new markup. Unchanged elements are kept,
// which preserves the focus and any click in progress.

/** Returns true if the DOM node `old` can be updated in place to match `fresh`.
 *  A button is never reused for a different Kubernetes object, so that a click
 *  in progress cannot hit the wrong one. */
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

/** Patches the children of `old` to match those of `fresh`. Nodes may be moved
 *  out of `fresh`, so it cannot be reused. */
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

/** Patches an element's children to match an HTML string. */
export function renew(place: Element, text: string): void {
  const fresh = document.createElement('template');
  fresh.innerHTML = text;
  patchInside(place, fresh.content);
}
