// The context shared by the parts of the exercise workbench: the root element,
// exercise data, editor and status line.
import type { WorkbenchData } from '../build/exercise-page.ts';
import type { Editor } from './editor.ts';
import type { Language } from './language.ts';

export interface Bench {
  readonly root: HTMLElement;
  readonly data: WorkbenchData;
  readonly editor: Editor;
  readonly language: Language;
  /** The first element in the workbench that the selector matches. */
  part<T extends HTMLElement = HTMLElement>(selector: string): T;
  /** Replaces the editor's text, keeping the learner's previous version. */
  replace(text: string): void;
  /** Shows a message in the status line, optionally with an action button. An
   *  empty string clears it. */
  notice(text: string, offer?: Offer): void;
}

export interface Offer {
  /** The button's label. */
  readonly label: string;
  readonly act: () => void;
}

/** Returns the Undo action to offer after the learner's text has been
 *  replaced. */
export function undoing(editor: Editor): Offer {
  return { label: 'Undo', act: () => editor.undo() };
}
