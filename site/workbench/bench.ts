// What the parts of a workbench share: the element, the exercise, the editor
// and the line in which the page speaks.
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
  /** Puts another text in the place of the learner's, which is kept. */
  replace(text: string): void;
  /** Says one sentence, in the place of the one before, and offers what can
   *  be done about it; '' says nothing. */
  notice(text: string, offer?: Offer): void;
}

export interface Offer {
  /** What the button says. */
  readonly label: string;
  readonly act: () => void;
}

/** After a text was put in the place of the learner's. */
export function undoing(editor: Editor): Offer {
  return { label: 'Undo', act: () => editor.undo() };
}
