// Prepares an exercise page for printing. The editor renders only the visible
// lines, so a plain copy of the code is printed instead. The result panel is
// printed only if it shows a grading result.
import { EditorView } from '@codemirror/view';

function editorText(panel: Element): string | undefined {
  const editor = panel.querySelector('.editor')?.shadowRoot
    ?.querySelector<HTMLElement>('.cm-editor');
  return editor
    ? EditorView.findFromDOM(editor)?.state.doc.toString() : undefined;
}

function markResult(): void {
  const result = document.querySelector('.result');
  const isJudged = result?.querySelector('.fail, .pass, .error') != null;
  result?.toggleAttribute('data-judged', isJudged);
}

function copyCode(): void {
  const panel = document.querySelector('.code-panel');
  const text = panel && editorText(panel);
  if (!text) return;
  const copy = panel.querySelector('.printed') ?? document.createElement('pre');
  copy.className = 'printed';
  copy.textContent = text;
  panel.append(copy);
}

function prepare(): void {
  markResult();
  copyCode();
}

addEventListener('beforeprint', prepare);
// Some print previews only switch the media type and do not fire `beforeprint`.
matchMedia('print').addEventListener('change', prepare);
