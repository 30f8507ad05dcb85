// Loads the home page demo lazily, when the demo has been in view for a moment
// or when the visitor uses a control. Visitors who scroll past it download
// nothing.
import type { Live } from './demo-player.ts';

const LOOK_MS = 1_500;
const SEEN = 0.5;

const root = document.querySelector<HTMLElement>('.shop')!;
let live: Promise<Live> | undefined;

function load(): Promise<Live> {
  live ??= import('./demo-player.ts').then((loaded) => new loaded.Live(root));
  return live;
}

root.addEventListener('click', ({ target }) => {
  const button = (target as Element).closest<HTMLElement>('button');
  if (button) void load().then((shop) => shop.press(button));
});
root.addEventListener('input', ({ target }) => {
  const { value } = target as HTMLInputElement;
  void load().then((shop) => shop.go(Number(value)));
});

// Enable the controls only after their listeners exist, so that no click is
// lost.
for (const control of root.querySelectorAll<HTMLButtonElement>(':disabled')) {
  control.disabled = false;
}

let timer: ReturnType<typeof setTimeout> | undefined;
const observer = new IntersectionObserver(([entry]) => {
  clearTimeout(timer);
  if (!entry?.isIntersecting) return;
  timer = setTimeout(() => {
    observer.disconnect();
    // Do not autoplay for users who prefer reduced motion.
    const isStill = matchMedia('(prefers-reduced-motion: reduce)').matches;
    if (live === undefined && !isStill) void load().then((shop) => shop.play());
  }, LOOK_MS);
}, { threshold: SEEN });
observer.observe(root.querySelector('.place')!);
