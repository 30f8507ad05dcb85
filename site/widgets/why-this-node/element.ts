// The <cw-why> element. When a plugin's weight is changed, it recomputes the
// totals and says which node would win.
import { totalsWith, winnerText } from '../score-weights/totals.ts';
import type { Points } from '../score-weights/totals.ts';

class Why extends HTMLElement {
  connectedCallback(): void {
    this.dataset['ready'] = '';
    const text = this.querySelector('script')?.textContent;
    if (!text) return;
    const points = JSON.parse(text) as Points;
    const sliders = [...this.querySelectorAll('input')];
    for (const slider of sliders) slider.disabled = false;
    this.addEventListener('input', () => {
      const weights = sliders.map(({ valueAsNumber }) => valueAsNumber);
      sliders.forEach((slider, at) => {
        slider.nextElementSibling!.textContent = String(weights[at]);
      });
      this.#show(points, weights);
    });
  }

  #show(points: Points, weights: readonly number[]): void {
    const sums = totalsWith(points, weights);
    for (const cell of this.querySelectorAll<HTMLElement>('[data-total]')) {
      const name = cell.dataset['total']!;
      cell.textContent = String(sums.totals[points.nodes.indexOf(name)]);
      cell.classList.toggle('best', sums.best.includes(name));
    }
    this.querySelector('.winner')!.textContent = winnerText(sums, points.pod);
  }
}

customElements.define('cw-why', Why);
