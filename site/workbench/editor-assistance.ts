// Editor assistance: automatic closing brackets, completion and signature help.
// Loaded when the editor is first used.
import {
  closeBrackets, closeBracketsKeymap, completionKeymap, startCompletion,
} from '@codemirror/autocomplete';
import { Prec, StateEffect } from '@codemirror/state';
import type { Text } from '@codemirror/state';
import { EditorView, keymap } from '@codemirror/view';
import { callHelpWith } from './signature-help.ts';
import { completionWith } from './completion.ts';
import type { Language } from './language.ts';

/** Enables the assistance. `before` is the text when loading began; if the user
 *  has since typed part of a word, completion opens immediately. */
export function assist(
  view: EditorView, language: Language, before: Text,
): void {
  view.dispatch({ effects: StateEffect.appendConfig.of([
    // Use high precedence, so that Enter accepts a completion instead of adding
    // a line.
    Prec.high(keymap.of([...closeBracketsKeymap, ...completionKeymap])),
    closeBrackets(), callHelpWith(language), completionWith(language),
    EditorView.editorAttributes.of({ 'data-ready': '' }),
  ]) });
  const { doc, selection: { main: { head } } } = view.state;
  const isInWord = /[\w$.]/.test(doc.sliceString(head - 1, head));
  if (isInWord && !doc.eq(before)) startCompletion(view);
}
