// <cw-panel>: a figure that readers work with. The page has the markup of its
// first state, and loads the script of its kind when somebody uses it.
import type { Attach, Panel } from './panel.ts';

const KINDS: Readonly<Record<string, () => Promise<{ attach: Attach }>>> = {
  experiment: () => import('../experiments/live.ts'),
  door: () => import('../request-pipeline/live.ts'),
  store: () => import('../etcd-store/live.ts'),
};

class PanelElement extends HTMLElement {
  #panel: Promise<Panel> | undefined;

  connectedCallback(): void {
    for (const part of this.querySelectorAll<HTMLInputElement>(':disabled')) {
      part.disabled = false;
    }
    this.addEventListener('input', () => {
      void this.#loaded().then((panel) => panel.changed());
    });
    this.addEventListener('click', ({ target }) => {
      this.#press((target as Element).closest('button')?.dataset['does']);
    });
    // Input that arrives before the panel's script does is queued, not lost.
    this.dataset['ready'] = '';
  }

  /** Starts the deed that answers a prediction, if the panel names one. */
  playOnce(): void {
    this.#press(this.dataset['opens']);
  }

  #press(deed: string | undefined): void {
    if (deed === undefined) return;
    void this.#loaded().then((panel) => panel.pressed(deed));
  }

  #loaded(): Promise<Panel> {
    const load = KINDS[this.dataset['kind']!]!;
    return this.#panel ??= load().then(({ attach }) => (
      attach(this, JSON.parse(this.querySelector('script')!.textContent))));
  }
}

customElements.define('cw-panel', PanelElement);
