// Opens a term's glossary card on hover, focus, click or tap. Closes the card
// on Escape or when the reader moves on. Each term is a single tab stop until
// the reader presses Enter, which makes the link inside the card reachable with
// Tab.

// Marks this file as a module, so that its declarations are not global.
export {};

const GAP = 6;
const MARGIN = 16;

/** The glossary term whose definition popover is open. */
let current: Element | undefined;
/** Whether the definition popover stays open when the mouse leaves it, as it
 *  does after a click. */
let isKept = false;

const linkOf = (term: Element) => term.firstElementChild as HTMLElement;
const cardOf = (term: Element) => term.children[1] as HTMLElement;
const moreOf = (term: Element) => cardOf(term).querySelector('a')!;
const termAt = ({ target }: Event) => (
  target instanceof Element ? target.closest('.term') ?? undefined : undefined
);

/** Positions the card below the term, or above the term if the card only fits
 *  there. */
function place(): void {
  if (!current) return;
  const card = cardOf(current);
  const word = linkOf(current).getClientRects()[0]!;
  const { offsetWidth: width, offsetHeight: height } = card;
  const left = Math.min(word.left, innerWidth - width - MARGIN);
  const below = word.bottom + GAP;
  const isAbove = below + height > innerHeight && word.top > height + GAP;
  card.style.left = `${Math.max(MARGIN, left)}px`;
  card.style.top = `${isAbove ? word.top - GAP - height : below}px`;
}

function show(term: Element | undefined): void {
  if (term === current) return;
  if (current) {
    cardOf(current).hidden = true;
    moreOf(current).tabIndex = -1;
    linkOf(current).setAttribute('aria-expanded', 'false');
  }
  current = term;
  isKept = false;
  if (!term) return;
  cardOf(term).hidden = false;
  linkOf(term).setAttribute('aria-expanded', 'true');
  place();
}

for (const [index, term] of document.querySelectorAll('.term').entries()) {
  const link = linkOf(term);
  const text = cardOf(term).querySelector('span')!;
  text.id = `card-${index}`;
  link.setAttribute('role', 'button');
  link.setAttribute('aria-describedby', text.id);
  link.setAttribute('aria-expanded', 'false');
  term.toggleAttribute('data-ready', true);
}

document.addEventListener('pointerover', (event) => {
  if (event.pointerType === 'mouse' && !isKept) show(termAt(event));
});
document.addEventListener('pointerdown', (event) => {
  if (!termAt(event)) show(undefined);
});
document.addEventListener('focusin', (event) => show(termAt(event)));
document.addEventListener('click', (event) => {
  const term = termAt(event);
  const isWord = term && linkOf(term).contains(event.target as Element);
  if (!isWord || event.ctrlKey || event.metaKey || event.shiftKey) return;
  event.preventDefault();
  show(term);
  isKept = true;
  moreOf(term).tabIndex = 0;
});
document.addEventListener('keydown', ({ key }) => {
  if (key !== 'Escape' || !current) return;
  // If the focus is inside the card, move it back to the term. Hiding the card
  // would otherwise lose the focus.
  if (cardOf(current).matches(':focus-within')) linkOf(current).focus();
  show(undefined);
});
addEventListener('scroll', place, { capture: true, passive: true });
// A term may already have been hovered or focused before this script loaded.
show(document.querySelector('.term:hover, .term:focus-within') ?? undefined);
