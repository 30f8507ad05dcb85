// Explains a scheduler's decision, where time stands at one: the page asks the
// worker what was decided, and offers the table behind a question.
import { offerWhy } from '../widgets/why-this-node/offer.ts';
import type { WhyMatrix } from '../widgets/why-this-node/drawing.ts';
import type { Shown } from './messages.ts';

/** Gives the table of the decision that this entry of the journal tells, if it
 *  tells one. */
type Ask = (index: number) => Promise<WhyMatrix | undefined>;

export class Decisions {
  readonly #frame: HTMLElement;
  readonly #button: HTMLButtonElement;
  readonly #ask: Ask;
  /** Entry that the picture tells of; -1: the scheduler had no part in it. */
  #index = -1;
  #matrix: WhyMatrix | undefined;
  #isOpen = false;

  constructor(frame: HTMLElement, ask: Ask) {
    this.#frame = frame;
    this.#button = frame.querySelector('[data-pane=why]')!;
    this.#ask = ask;
    this.#button.addEventListener('click', () => {
      this.#isOpen = !this.#isOpen;
      this.#draw();
    });
  }

  /** Offers nothing while the cluster goes on: no table stands still then. */
  async show({ figure, isPlaying }: Shown): Promise<void> {
    const step = figure?.steps.at(-1);
    const index = isPlaying || step?.who !== 'kube-scheduler' ? -1 : step.index;
    if (index === this.#index) return;
    this.#index = index;
    const matrix = index === -1 ? undefined : await this.#ask(index);
    // Readers who step on meanwhile see the later one.
    if (index !== this.#index) return;
    this.#matrix = matrix;
    this.#draw();
  }

  #draw(): void {
    const { classList } = this.#frame;
    if (!offerWhy(this.#frame, this.#matrix, this.#isOpen)) {
      this.#isOpen = false;
    }
    classList.toggle('explains', this.#isOpen);
    this.#button.setAttribute('aria-pressed', String(this.#isOpen));
    if (this.#isOpen) this.#button.textContent = 'Back to the picture';
  }
}
