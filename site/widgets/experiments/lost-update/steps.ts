// Builds the captioned steps of the lost update experiment, for every
// interleaving of two reads and two writes and for each write strategy.
import type { Experiment, Moment, Variant } from '../experiment.ts';
import { playTurnstiles } from './run.ts';
import type { Count, Operation, WriteMode, Turnstile } from './run.ts';

export interface TurnstileScene {
  /** The number of passengers on the ferry before either client increments the
   *  count. */
  readonly before: number;
  readonly stored: Count;
  /** The passenger count that each turnstile (client) read most recently. */
  readonly notes: Readonly<Partial<Record<Turnstile, Count>>>;
  /** The turnstiles (clients) whose write has succeeded and whose passenger has
   *  therefore boarded. */
  readonly passed: readonly Turnstile[];
  readonly deed?: Operation;
}

type Told = Pick<Moment<unknown>, 'says' | 'because'>;

const ORDERS = ['ABAB', 'ABBA', 'BABA', 'BAAB', 'AABB', 'BBAA'];
const MANNERS: readonly (readonly [WriteMode, string])[] = [
  ['blind', 'without a version'],
  ['careful', 'with a version; reads again if refused'],
  ['stubborn', 'with a version; repeats if refused'],
];

function after(scene: TurnstileScene, deed: Operation): TurnstileScene {
  switch (deed.what) {
    case 'read': return {
      ...scene, deed, notes: { ...scene.notes, [deed.who]: deed.stored },
    };
    case 'wrote': return {
      ...scene, deed, stored: deed.stored, passed: [...scene.passed, deed.who],
    };
    case 'refused': return { ...scene, deed };
  }
}

/** Returns the caption for a read or write. `scene` is the state before it. */
function told(deed: Operation, scene: TurnstileScene): Told {
  const { who } = deed;
  const { stored } = scene;
  const wasRefused = scene.deed?.what === 'refused';
  if (deed.what === 'read') {
    return {
      says: `*${who}* reads ${wasRefused ? 'again: ' : ''}${stored.count}.`,
      because: `The object has version ${stored.version}. Reading locks `
        + 'nothing.',
    };
  }
  const { count, version } = deed.sent;
  if (deed.what === 'refused') {
    return {
      says: `*${who}* sends ${wasRefused ? 'the same again' : count}, and is `
        + `refused: ${deed.code} Conflict.`,
      because: `It builds on version ${version}, and the object has `
        + `${stored.version} by now.`,
    };
  }
  const isOutdated = scene.notes[who]?.version !== stored.version;
  return {
    says: `*${who}* writes ${count}${
      isOutdated ? ` over the other's ${stored.count}` : ''}, and hears “OK”.`,
    because: version !== undefined
      ? `It builds on version ${version}, which is still the newest.`
      : isOutdated ? 'Its note is out of date, and the API server cannot know.'
        : 'The write names no version, so nothing is compared.',
  };
}

function ending(
  { before, stored, passed }: TurnstileScene,
): Told & Pick<Variant<unknown>, 'outcome' | 'isTrouble'> {
  const aboard = before + passed.length;
  const says = `*${aboard}* are on board, and the count is *${stored.count}*.`;
  if (aboard > stored.count) {
    return {
      says, outcome: `${stored.count}: one is lost`, isTrouble: true,
      because: 'Nobody got an error, so nobody will look for the missing one.',
    };
  }
  return passed.length < 2 ? {
    says, outcome: `${stored.count}: one is stuck`, isTrouble: true,
    because: 'One passenger is still on the quay: an old version stays old.',
  } : {
    says, outcome: `${stored.count}: all counted`, isTrouble: false,
    because: 'The last write built on a read that came after the first write.',
  };
}

function variant(
  order: string, manner: WriteMode,
): Omit<Variant<TurnstileScene>, 'chosen'> {
  const deeds = playTurnstiles(order, manner);
  const [first] = deeds;
  if (first?.what !== 'read') throw new Error('no turnstile has read');
  const { stored } = first;
  let scene: TurnstileScene = {
    before: stored.count, stored, notes: {}, passed: [],
  };
  const moments: Moment<TurnstileScene>[] = [{
    says: `*${stored.count}* are on board, and one waits at each turnstile.`,
    because: 'A turnstile reads the count, adds one, and writes it back.',
    stretch: 'boarding', scene,
  }];
  for (const deed of deeds) {
    const words = told(deed, scene);
    scene = after(scene, deed);
    moments.push({ ...words, stretch: 'boarding', scene });
  }
  const { outcome, isTrouble, ...words } = ending(scene);
  const { before, notes, passed } = scene;
  moments.push({
    ...words, stretch: 'roll call',
    scene: { before, notes, passed, stored: scene.stored },
  });
  return { outcome, isTrouble, moments };
}

function movesOf(order: string): readonly string[] {
  return [...order].map((who, move) => (
    `${who} ${order.indexOf(who) === move ? 'reads' : 'writes'}`));
}

export function turnstiles(): Experiment<TurnstileScene> {
  return {
    name: 'turnstiles',
    choices: [
      { legend: 'A turnstile writes', options: MANNERS.map(([, is]) => [is]) },
      { legend: 'In this order', options: ORDERS.map(movesOf) },
    ],
    variants: MANNERS.flatMap(([manner], row) => ORDERS.map((order, column) => (
      { chosen: [row, column], ...variant(order, manner) }))),
  };
}
