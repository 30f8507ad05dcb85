// Renders the editor's tooltips for documentation and signature help.
import type { CallHelp, Told } from './language.ts';

function element(
  tag: string, className: string, ...parts: (string | Node)[]
): HTMLElement {
  const made = document.createElement(tag);
  if (className) made.className = className;
  made.append(...parts);
  return made;
}

/** Renders doc comment text, with text in backticks as code. */
function words(text: string): HTMLElement {
  const parts = text.split('`').map((part, index) => (
    index % 2 === 0 ? part : element('code', '', part)
  ));
  return element('div', 'cm-hover-text', ...parts);
}

export function toldView({ code, text, href }: Told): HTMLElement {
  const dom = element('div', 'cm-told', element('div', 'cm-hover-code', code));
  if (text !== '') dom.append(words(text));
  if (href !== undefined) {
    const link = element('a', 'cm-hover-more', 'Example and more');
    link.setAttribute('href', href);
    link.setAttribute('target', '_blank');
    dom.append(link);
  }
  return dom;
}

export function callView(help: CallHelp): HTMLElement {
  const { before, parameter, after, text } = help;
  const next = element('b', '', parameter);
  const dom = element('div', 'cm-told',
    element('div', 'cm-hover-code', before, next, after));
  if (text !== '') dom.append(words(text));
  return dom;
}
