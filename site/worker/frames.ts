// The frames that learner code lives in. The page makes and removes them; it
// never listens to one.
import { addressOf, buildOf } from '../client/versioned-files.ts';
import { loadFailure } from '../client/load-failure.ts';

const FILE = '/sandbox.html';

/** Why a frame did not show the file, after its address was asked for. */
async function whyNot(): Promise<Error> {
  const text = await fetch(addressOf(FILE))
    .then((response) => response.text()).catch(() => '');
  if (!text.includes(`data-build="${buildOf()}"`)) return loadFailure();
  return new Error('this site forbids its own pages to show sandbox.html');
}

export class Frames {
  readonly #frames = new Map<number, HTMLIFrameElement>();

  /** Gives the other end of the frame's port, once the frame is there.
   *  Rejects if it cannot be. */
  open(id: number): Promise<MessagePort> {
    const frame = document.createElement('iframe');
    // This frame makes another within, which has an origin of its own: no
    // storage, no page, no course behind it. That is where learner code runs.
    frame.src = addressOf(FILE);
    frame.hidden = true;
    frame.title = 'sandbox';
    this.#frames.set(id, frame);
    return new Promise((resolve, reject) => {
      frame.addEventListener('load', () => {
        const root = frame.contentDocument?.documentElement;
        if (root === undefined || buildOf(root) !== buildOf()) {
          void whyNot().then(reject);
          return;
        }
        const { port1, port2 } = new MessageChannel();
        frame.contentWindow?.postMessage('begin', '*', [port1]);
        resolve(port2);
      }, { once: true });
      document.body.append(frame);
    });
  }

  /** Ends all that runs in it. */
  close(id: number): void {
    this.#frames.get(id)?.remove();
    this.#frames.delete(id);
  }

  closeAll(): void {
    for (const id of [...this.#frames.keys()]) this.close(id);
  }
}
