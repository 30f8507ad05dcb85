// Traces one request on the cluster page: pauses the simulation and shows the
// request's route in place of the cluster diagram. The diagram comes back when
// the displayed time changes.
import type { RequestPanel } from '../widgets/request-tracing/panel.ts';
import type { Channel } from './worker-channel.ts';
import type { Screen } from './render-page.ts';

export class RequestTracing {
  readonly #frame: HTMLElement;
  readonly #screen: Screen;
  #panel: RequestPanel | undefined;
  /** The simulated time at which the displayed request was looked up. */
  #at: number | undefined;

  constructor(frame: HTMLElement, screen: Screen) {
    this.#frame = frame;
    this.#screen = screen;
  }

  /** Handles a click on a request or on the button that traces one. */
  async press(event: MouseEvent, channel: Channel): Promise<void> {
    const pressed = (event.target as Element)
      .closest<HTMLElement>('[data-ask]');
    if (pressed === null) return;
    channel.post({ kind: 'pause' });
    const { RequestPanel, wantedBy } =
      await import('../widgets/request-tracing/panel.ts');
    this.#panel ??= new RequestPanel(this.#frame);
    const wanted = wantedBy(pressed, event, this.#screen.shown.at);
    await this.#panel.open(wanted, async (each) => {
      const { followed } = await channel.ask({
        kind: 'ask-request', wanted: each,
      });
      this.#at = this.#screen.shown.at;
      // Wait until the request timelines have been redrawn, because a later
      // redraw would erase the marker for the traced request.
      await new Promise(requestAnimationFrame);
      return followed;
    });
  }

  /** Closes the request panel when the displayed time changes. */
  show(): void {
    const { at } = this.#screen.shown;
    if (this.#at !== undefined && at !== this.#at) this.close();
  }

  close(): void {
    this.#at = undefined;
    this.#panel?.close();
  }
}
