// Signature help: shows the current call's signature above the line, with the
// active parameter in bold.
import { matchBrackets } from '@codemirror/language';
import { Prec, StateEffect, StateField } from '@codemirror/state';
import type { EditorState, Extension } from '@codemirror/state';
import {
  EditorView, keymap, showTooltip, ViewPlugin,
} from '@codemirror/view';
import type { ViewUpdate } from '@codemirror/view';
import type { CallHelp, Language } from './language.ts';
import { callView } from './tooltip-view.ts';

const setHelp = StateEffect.define<CallHelp | undefined>();

/** Returns true if the cursor is inside the call whose arguments start at `at`.
 *  An unclosed call extends to the end of the file. */
function isInCall(state: EditorState, at: number): boolean {
  const { head } = state.selection.main;
  const end = matchBrackets(state, at - 1, 1)?.end;
  return at <= head && (end === undefined || head <= end.from);
}

const field = StateField.define<CallHelp | undefined>({
  create: () => undefined,
  update(value, { changes, effects, state }) {
    const effect = effects.find((each) => each.is(setHelp));
    const help = effect ? effect.value
      : value && { ...value, at: changes.mapPos(value.at) };
    return help && isInCall(state, help.at) ? help : undefined;
  },
  provide: (from) => showTooltip.from(from, (help) => (
    help === undefined ? null
      : { pos: help.at, above: true, create: () => ({ dom: callView(help) }) }
  )),
});

/** Returns true if an opening parenthesis or a comma was just typed. */
function opensCall({ transactions }: ViewUpdate): boolean {
  return transactions.some((transaction) => {
    if (!transaction.isUserEvent('input.type')) return false;
    let isOpening = false;
    transaction.changes.iterChanges((_a, _b, _c, _d, inserted) => {
      isOpening ||= /[(,]/.test(inserted.toString());
    });
    return isOpening;
  });
}

export function callHelpWith(language: Language): Extension {
  let asked = 0;
  const ask = async (view: EditorView): Promise<void> => {
    const { doc, selection } = view.state;
    const question = asked += 1;
    const help = await language.callHelp(doc.toString(), selection.main.head)
      .catch(() => undefined);
    const isLate = question !== asked;
    const isSame = help === undefined && view.state.field(field) === undefined;
    if (!isLate && !isSame) view.dispatch({ effects: setHelp.of(help) });
  };
  const close = (view: EditorView): boolean => {
    asked += 1;
    if (view.state.field(field) === undefined) return false;
    view.dispatch({ effects: setHelp.of(undefined) });
    return true;
  };
  return [
    field,
    ViewPlugin.define((view) => ({
      update(update) {
        const isOpen = update.state.field(field) !== undefined;
        // Request signature help again after every edit, because closing an
        // inner call may put the cursor in an outer call.
        const isTyping = update.docChanged
          && update.startState.field(field) !== undefined;
        const isMoved = update.selectionSet && isOpen;
        if (isMoved || isTyping || opensCall(update)) void ask(view);
      },
    })),
    EditorView.domEventHandlers({ blur: (_event, view) => void close(view) }),
    Prec.high(keymap.of([
      {
        key: 'Mod-Shift-Space',
        run: (view) => {
          void ask(view);
          return true;
        },
      },
      { key: 'Escape', run: close },
    ])),
  ];
}
