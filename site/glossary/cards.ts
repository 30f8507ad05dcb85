// Opens the card of a term when it is hovered, focused, clicked or tapped, and
// closes it with Escape or when the reader goes elsewhere. To a reader who only
// passes by with Tab a term is one stop; Enter makes the card's link another.

// Makes this a module, whose names are its own.
export {};

const GAP = 6;
const MARGIN = 16;

/** The term whose card is open. */
let current: Element | undefined;
/** Whether the card stays when the mouse leaves it. */
let isKept = false;

const linkOf = (term: Element) => term.firstElementChild as HTMLElement;
const cardOf = (term: Element) => term.children[1] as HTMLElement;
const moreOf = (term: Element) => cardOf(term).querySelector('a')!;
const termAt = ({ target }: Event) => (
  target instanceof Element ? target.closest('.term') ?? undefined : undefined
);

/** Below the word, or above it where there is more room. */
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
  // The card's link goes away, and the focus must not go with it.
  if (cardOf(current).matches(':focus-within')) linkOf(current).focus();
  show(undefined);
});
addEventListener('scroll', place, { capture: true, passive: true });
// The reader may have come to a word while this was loading.
show(document.querySelector('.term:hover, .term:focus-within') ?? undefined);
