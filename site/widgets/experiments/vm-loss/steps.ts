// Builds the captioned steps of the VM loss experiment, which compares two
// clusters over the same period. In the first cluster, a VM crashes. In the
// second, the VM is deleted or stopped.
import type { Millis } from '../../../../engine/index.ts';
import type { Experiment, Moment, Variant } from '../experiment.ts';
import { minutesText } from './picture.ts';
import { LOST, playLoss } from './run.ts';
import type { Recovery, Loss } from './run.ts';

/** One phase of the wait between the loss of a VM and the replacement of its
 *  Pod, clipped to the time currently shown. */
export type Wait = readonly [
  name: 'silence' | 'question' | 'orphan' | 'toleration',
  from: Millis, until: Millis,
];

export interface Shop {
  readonly title: string;
  readonly provider: string;
  readonly machine: 'runs' | 'dark' | 'stopped' | 'gone';
  /** The cloud provider's answer about the VM. Absent until the provider has
   *  been asked. */
  readonly answer?: Recovery['answer'];
  readonly isProviderAway: boolean;
  readonly node: 'Ready' | 'Unknown' | 'deleted';
  readonly pod: 'ready' | 'not ready' | 'has to end' | 'deleted';
  readonly waits: readonly Wait[];
  /** When and on which node the replacement Pod became ready. Absent until
   *  then. */
  readonly replaced?: readonly [after: Millis, node: string];
}

export interface SaleScene {
  /** The time since the VM was lost. */
  readonly now: Millis;
  readonly shops: readonly Shop[];
}

interface Told {
  readonly at: Millis;
  readonly says: string;
  readonly because: string;
  readonly stretch: string;
  /** Set on the step in which the two compared clusters get their cloud
   *  provider's answer about the lost VM. The answers are a few milliseconds
   *  apart, so each cluster is shown at its own time. */
  readonly isAnswer?: true;
}

interface Way {
  readonly title: string;
  readonly machine: Shop['machine'];
  readonly option: readonly string[];
  /** A verb phrase for what happens to the VM, such as 'crashes'. */
  readonly is: string;
}

const WAYS: Readonly<Record<Loss, Way>> = {
  'crashed': { title: 'Crashed', machine: 'dark', option: [], is: 'crashes' },
  'sold': {
    title: 'Sold', machine: 'gone', option: ['sold'], is: 'is sold',
  },
  'stopped': {
    title: 'Stopped', machine: 'stopped', option: ['stopped'], is: 'is stopped',
  },
  'sold unheard': {
    title: 'Sold', machine: 'gone', is: 'is sold',
    option: ['sold,', 'provider away'],
  },
};
const ANSWERS: Readonly<
  Record<Recovery['answer'], readonly [string, string]>
> = {
  'runs': ['it runs', 'It cannot see inside. So the Node stays.'],
  'gone': ['it is gone', 'That is no guess: nothing runs there any more.'],
  'stopped': ['it is stopped', 'It may be started again. So the Node stays, '
    + 'and only gets a mark.'],
  'no answer': ['no answer', 'No answer is not “gone”. So the Node stays.'],
};
const CHOICES: readonly Loss[] = ['sold', 'stopped', 'sold unheard'];
/** The simulated time between filler steps. These are inserted between
 *  captioned events so that the displayed clock keeps advancing. */
const TICK_MS = 15_000;
const BEFORE: Millis = -1;

function shopAt(course: Recovery, now: Millis): Shop {
  const { loss, provider, missed, asked, deleted, givenUp, replaced } = course;
  const isDeleted = deleted !== undefined && now >= deleted;
  const waits: readonly Wait[] = [
    ['silence', 0, missed],
    ...deleted === undefined ? [['toleration', missed, givenUp]] as const
      : [['question', missed, deleted], ['orphan', deleted, givenUp]] as const,
  ];
  return {
    title: WAYS[loss].title, provider,
    machine: now < 0 ? 'runs' : WAYS[loss].machine,
    isProviderAway: loss === 'sold unheard' && now >= 0,
    node: isDeleted ? 'deleted' : now >= missed ? 'Unknown' : 'Ready',
    pod: now < missed ? 'ready' : now < givenUp ? 'not ready'
      : isDeleted ? 'deleted' : 'has to end',
    waits: waits.filter(([, from]) => from < now).map(([name, from, until]) => (
      [name, Math.round(from), Math.round(Math.min(until, now))])),
    ...(now >= asked && { answer: course.answer }),
    ...(now >= replaced && { replaced: [Math.round(replaced), course.node] }),
  };
}

function beginning(crashed: Recovery, other: Recovery): readonly Told[] {
  const [answer, because] = ANSWERS[other.answer];
  const stretch = 'silence';
  return [{
    at: BEFORE, stretch, says: 'The same shop twice, on three rented machines.',
    because: 'Each machine has one Pod: A, B and C.',
  }, {
    at: 0, stretch,
    says: `In one shop *${LOST}* crashes. In the other it ${
      WAYS[other.loss].is}.`,
    because: 'Neither cluster is told. Both hear the same silence.',
  }, {
    at: Math.max(crashed.missed, other.missed), stretch,
    says: 'Both clusters miss their node, and write *Unknown*.',
    because: 'Only now is there a reason to ask the provider.',
  }, {
    at: Math.max(crashed.asked, other.asked), stretch: 'waiting',
    says: `The provider is asked. Crashed: *${ANSWERS[crashed.answer][0]}*. ${
      WAYS[other.loss].title}: *${answer}*.`,
    because, isAnswer: true,
  }];
}

function shortCut(
  crashed: Recovery, { deleted, givenUp, replaced }: Recovery,
): readonly Told[] {
  return deleted === undefined ? [] : [{
    at: Math.max(deleted, crashed.asked), stretch: 'waiting',
    says: 'Sold: the cloud-controller-manager deletes the *Node*.',
    because: 'Pod B is an orphan now: written for a node that there is not.',
  }, {
    at: givenUp, stretch: 'waiting',
    says: 'Sold: the pod-garbage-collector removes the orphan.',
    because: 'It has missed the Node for 40 s. No toleration counts here.',
  }, {
    at: replaced, stretch: 'one waits on',
    says: `Sold: a new Pod sells tickets after *${minutesText(replaced)}*.`,
    because: 'The crashed machine might still come back, so its Pod waits on.',
  }];
}

function end(crashed: Recovery, other: Recovery): readonly Told[] {
  const isShort = other.deleted !== undefined;
  const [one, two] = [crashed, other].map(({ replaced }) => (
    minutesText(replaced)));
  return [{
    at: Math.max(crashed.givenUp, other.givenUp), stretch: 'end',
    says: isShort ? 'Crashed: the toleration of Pod B has run out.'
      : 'In both shops the toleration of Pod B has run out.',
    because: 'Only now is it deleted, and another one is asked for.',
  }, {
    at: Math.max(crashed.replaced, other.replaced), stretch: 'end',
    says: `Crashed: *${one}*. ${WAYS[other.loss].title}: *${two}*.`,
    because: isShort ? 'One cluster had to wait. The other was told a fact.'
      : 'Only the answer “gone” ends the waiting.',
  }];
}

function variant(
  crashed: Recovery, other: Recovery,
): Omit<Variant<SaleScene>, 'chosen'> {
  const told = [beginning, shortCut, end]
    .flatMap((tell) => tell(crashed, other));
  const moments = told.flatMap(({ at, isAnswer, ...words }, index) => {
    const next = told[index + 1]?.at ?? at;
    // Fill the time until the next event with steps that repeat this event's
    // caption and only advance the clock.
    const ticks = Array.from(
      { length: Math.max(1, Math.round((next - at) / TICK_MS)) },
      (_, tick) => at + tick * TICK_MS);
    return ticks.map((now): Moment<SaleScene> => ({
      ...words, ...(now > at && { isQuick: true }),
      scene: {
        now: Math.round(Math.max(0, now)),
        shops: [crashed, other].map((course) => (
          shopAt(course, isAnswer && now === at ? course.asked : now))),
      },
    }));
  });
  return {
    outcome: minutesText(other.replaced), moments,
    isTrouble: other.deleted === undefined,
  };
}

export function sale(): Experiment<SaleScene> {
  const crashed = playLoss('crashed');
  return {
    name: 'sale',
    choices: [{
      legend: 'The machine of the second shop is',
      options: CHOICES.map((loss) => WAYS[loss].option),
    }],
    variants: CHOICES.map((loss, index) => (
      { chosen: [index], ...variant(crashed, playLoss(loss)) })),
  };
}
