// Follows a request of the page's cluster: time stops, and the worker tells its
// way. The picture comes back when time moves on.
import type { RequestPanel } from '../widgets/requests/panel.ts';
import type { Channel } from './channel.ts';
import type { Screen } from './screen.ts';

export class Following {
  readonly #frame: HTMLElement;
  readonly #screen: Screen;
  #panel: RequestPanel | undefined;
  /** Moment at which time stood when the request shown was found. */
  #at: number | undefined;

  constructor(frame: HTMLElement, screen: Screen) {
    this.#frame = frame;
    this.#screen = screen;
  }

  /** Answers a click, if it is on a request or on the button for them. */
  async press(event: MouseEvent, channel: Channel): Promise<void> {
    const pressed = (event.target as Element)
      .closest<HTMLElement>('[data-ask]');
    if (pressed === null) return;
    channel.post({ kind: 'pause' });
    const { RequestPanel, wantedBy } =
      await import('../widgets/requests/panel.ts');
    this.#panel ??= new RequestPanel(this.#frame);
    const wanted = wantedBy(pressed, event, this.#screen.shown.at);
    await this.#panel.open(wanted, async (each) => {
      const { followed } = await channel.ask({
        kind: 'ask-request', wanted: each,
      });
      this.#at = this.#screen.shown.at;
      // Waits until the strip is redrawn, which would wipe out its mark.
      await new Promise(requestAnimationFrame);
      return followed;
    });
  }

  /** Closes the request once the screen shows another moment. */
  show(): void {
    const { at } = this.#screen.shown;
    if (this.#at !== undefined && at !== this.#at) this.close();
  }

  close(): void {
    this.#at = undefined;
    this.#panel?.close();
  }
}
