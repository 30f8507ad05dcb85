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

/** Enables bracket closing, completion and signature help. `before` is the
 *  editor's text when this module began to load. If the user has typed part of
 *  a word since then, the completion list opens immediately. */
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
