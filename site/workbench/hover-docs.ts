// Documentation tooltips in the editor, on hover or with F1 at the cursor. A
// second F1 opens the API reference.
import { Prec } from '@codemirror/state';
import type { Extension } from '@codemirror/state';
import {
  activateHover, closeHoverTooltips, EditorView, getTooltip, hoverTooltip,
  keymap,
} from '@codemirror/view';
import type { Tooltip } from '@codemirror/view';
import type { Hover, Language } from './language.ts';
import { toldView } from './tooltip-view.ts';

function tooltipOf(found: Hover): Tooltip {
  return {
    pos: found.from, end: found.to, create: () => ({ dom: toldView(found) }),
  };
}

export function lookUpWith(language: Language): Extension {
  const ask = (view: EditorView, at: number): Promise<Hover | undefined> => (
    language.hover(view.state.doc.toString(), at).catch(() => undefined)
  );
  /** The documentation that was looked up for F1. It is fetched before the
   *  tooltip is activated, because any editor activity cancels a pending
   *  tooltip. */
  let answer: Hover | undefined;
  const hover = hoverTooltip((view, at) => {
    if (answer !== undefined) return tooltipOf(answer);
    return ask(view, at).then((found) => found ? tooltipOf(found) : null);
  }, { hideOnChange: true });
  const shown = (view: EditorView): Tooltip | undefined => (
    view.state.field(hover.active)[0]
  );

  const lookUp = async (view: EditorView): Promise<void> => {
    const { doc, selection } = view.state;
    const at = selection.main.head;
    answer = await ask(view, at);
    if (answer !== undefined && view.state.doc === doc) {
      activateHover(view, at, 1, { tooltip: hover, until: (change) => (
        change.docChanged || change.selection !== undefined
      ) });
      const text = `${answer.code}. ${answer.text}`;
      view.dispatch({ effects: EditorView.announce.of(text) });
    }
    answer = undefined;
  };
  const follow = (view: EditorView, tooltip: Tooltip): void => {
    getTooltip(view, tooltip)?.dom.querySelector('a')?.click();
  };
  const close = (view: EditorView): boolean => {
    if (shown(view) === undefined) return false;
    view.dispatch({ effects: closeHoverTooltips });
    return true;
  };
  return [hover, Prec.high(keymap.of([
    {
      key: 'F1',
      run: (view) => {
        const tooltip = shown(view);
        if (tooltip === undefined) void lookUp(view);
        else follow(view, tooltip);
        return true;
      },
    },
    { key: 'Escape', run: close },
  ]))];
}
