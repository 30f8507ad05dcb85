// What helps while one writes: brackets that close, completion, the parameters
// of a call. It is loaded when the editor is first used.
import {
  closeBrackets, closeBracketsKeymap, completionKeymap, startCompletion,
} from '@codemirror/autocomplete';
import { Prec, StateEffect } from '@codemirror/state';
import type { Text } from '@codemirror/state';
import { EditorView, keymap } from '@codemirror/view';
import { callHelpWith } from './call-help.ts';
import { completionWith } from './completion.ts';
import type { Language } from './language.ts';

/** `before` is the text as it stood when this file was asked for: whoever has
 *  typed since then may be in the middle of a word that can be completed. */
export function assist(
  view: EditorView, language: Language, before: Text,
): void {
  view.dispatch({ effects: StateEffect.appendConfig.of([
    // Enter takes a completion before it breaks the line.
    Prec.high(keymap.of([...closeBracketsKeymap, ...completionKeymap])),
    closeBrackets(), callHelpWith(language), completionWith(language),
    EditorView.editorAttributes.of({ 'data-ready': '' }),
  ]) });
  const { doc, selection: { main: { head } } } = view.state;
  const isInWord = /[\w$.]/.test(doc.sliceString(head - 1, head));
  if (isInWord && !doc.eq(before)) startCompletion(view);
}
