// Opens the search dialog from its button or the "/" key, loading its code on
// first use.

// Marks this file as a module, so that its declarations are not global.
export {};

const button = document.querySelector<HTMLElement>('.search-button');

async function open(): Promise<void> {
  try {
    const { openSearch } = await import('./dialog.ts');
    await openSearch();
  } catch {
    button!.textContent = 'Search did not load';
  }
}

button?.addEventListener('click', () => void open());
document.addEventListener('keydown', (event) => {
  const { key, ctrlKey, metaKey, altKey } = event;
  // Use composedPath(), because `target` does not reveal the editor's shadow
  // DOM.
  const isTyping = event.composedPath().some((at) => at instanceof Element
    && at.matches('input, select, textarea, [role=textbox]'));
  if (key !== '/' || isTyping || ctrlKey || metaKey || altKey) return;
  if (document.querySelector('dialog[open]')) return;
  event.preventDefault();
  void open();
});
