// Builds the captioned steps of the workqueue experiment, which shows how a
// queue handles a burst of updates to one object, and repeated sync failures.
import type { Experiment, Moment, Variant } from '../experiment.ts';
import { playStorm, WORKERS } from './run.ts';
import type { QueueEvent, StormOptions } from './run.ts';

export interface StormScene {
  readonly queuesChanges: boolean;
  /** The latest change that the controller has observed, or -1 before the
   *  first. */
  readonly heard: number;
  /** Number of entries in the queue. */
  readonly waiting: number;
  /** The change that each worker is processing, or null if the worker is
   *  idle. */
  readonly hands: readonly (number | null)[];
  /** Set if the key was added again while a worker was processing it. */
  readonly isDirty: boolean;
  /** The number of successful syncs. */
  readonly passes: number;
  /** The key's backoff delay after each failed sync, in milliseconds. */
  readonly waits: readonly number[];
}

type Told = Omit<Moment<StormScene>, 'scene' | 'stretch'>;

const TROUBLES: readonly (readonly [StormOptions, readonly string[]])[] = [
  [{ changes: 50, failures: 0, queuesChanges: false }, ['keys,', 'in a storm']],
  [
    { changes: 50, failures: 0, queuesChanges: true },
    ['every change,', 'in a storm'],
  ],
  [
    { changes: 0, failures: 8, queuesChanges: false },
    ['a key that fails,', 'and waits'],
  ],
];
/** How many of the first updates and syncs are played slowly enough to read
 *  their captions. Later ones are played quickly. */
const SLOW = 3;

function isBusy({ hands }: StormScene): boolean {
  return hands.some((hand) => hand !== null);
}

function after(
  scene: StormScene, now: QueueEvent, next: QueueEvent | undefined,
): StormScene {
  // The workqueue hands an item directly to an idle worker. Draw the item in
  // the queue for one step anyway, so that the reader sees it pass through.
  const isHandedOn = now.what !== 'took' && next?.what === 'took'
    && next.ms === now.ms;
  const waiting = Math.max(now.length, Number(isHandedOn));
  if (now.what === 'heard') {
    const isDirty = isBusy(scene) && waiting === 0;
    return { ...scene, waiting, heard: now.change, isDirty };
  }
  const hands = scene.hands.with(
    now.worker, now.what === 'took' ? now.change : null);
  return {
    ...scene, waiting, hands, isDirty: false,
    passes: scene.passes + Number(now.what === 'ended'),
    waits: now.what === 'failed' && next !== undefined
      ? [...scene.waits, Math.round(next.ms - now.ms)] : scene.waits,
  };
}

function heard({ heard: change, isDirty, queuesChanges }: StormScene): Told {
  const entry = queuesChanges ? 'the change' : 'its key';
  return {
    says: change === 0 ? '*fares* is created.'
      : `*fares* changes: that is change ${change}.`,
    because: isDirty
      ? 'Its key is in a worker\'s hand. The queue only notes: once more.'
      : `The handler puts ${entry} into the queue.`,
    isQuick: change >= SLOW,
  };
}

function told(now: QueueEvent, scene: StormScene): Told {
  if (now.what === 'heard') return heard(scene);
  const { queuesChanges, hands, waiting, waits, passes } = scene;
  const worker = `Worker ${now.worker + 1}`;
  const isQuick = passes + waits.length > SLOW;
  if (now.what === 'failed') {
    return {
      says: `${worker} fails. The key comes back after *${waits.at(-1)} ms*.`,
      because: 'Meanwhile both workers are free for other keys.', isQuick,
    };
  }
  if (now.what === 'ended') {
    return {
      says: `${worker} has ended its pass.`, isQuick,
      because: waiting === 0 ? 'The queue is empty.' : queuesChanges
        ? `The queue still holds ${waiting}.`
        : 'The key was added meanwhile, so it goes back into the queue.',
    };
  }
  const isShared = hands.filter((hand) => hand !== null).length > 1;
  return {
    says: `${worker} takes ${queuesChanges ? `change ${now.change}`
      : 'the key, and reads *fares* from the cache'}.`,
    because: isShared ? 'Two workers act on one object now, and may collide.'
      : now.change === 0 ? 'It works with fares as it was created.'
        : `It works with change ${now.change}, the newest there is.`,
    isQuick,
  };
}

function variant(trouble: StormOptions): Omit<Variant<StormScene>, 'chosen'> {
  const happenings = playStorm(trouble);
  let scene: StormScene = {
    queuesChanges: trouble.queuesChanges, heard: -1, waiting: 0, passes: 0,
    hands: Array<null>(WORKERS).fill(null), isDirty: false, waits: [],
  };
  const moments = happenings.map((now, index): Moment<StormScene> => {
    scene = after(scene, now, happenings[index + 1]);
    const stretch = scene.waits.length > 0 ? 'failures'
      : scene.passes > 0 ? 'afterwards' : 'first pass';
    return { ...told(now, scene), stretch, scene };
  });
  const { heard: changes, passes, waits } = scene;
  const more = passes === 2 ? '1 more pass' : `${passes - 1} more passes`;
  const isTrouble = passes > 2;
  moments.push({
    stretch: moments.at(-1)!.stretch, scene,
    ...(waits.length > 0 ? {
      says: `After ${waits.length} failures a pass goes well.`,
      because: `The waits grew from ${waits[0]} ms to ${waits.at(-1)} ms.`,
    } : {
      says: `${changes} changes have cost *${more}*.`,
      because: isTrouble ? 'All but the last worked with an outdated object.'
        : 'That pass saw the newest state, so nothing is left to do.',
    }),
  });
  const outcome = waits.length > 0 ? `${waits[0]} to ${waits.at(-1)} ms` : more;
  return { outcome, isTrouble, moments };
}

export function storm(): Experiment<StormScene> {
  return {
    name: 'storm',
    choices: [{
      legend: 'The queue holds', options: TROUBLES.map(([, is]) => is),
    }],
    variants: TROUBLES.map(([trouble], index) => (
      { chosen: [index], ...variant(trouble) })),
  };
}
