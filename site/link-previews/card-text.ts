// The text and illustration for each type of link preview card.
import type { Card } from './render-card.ts';
import type { Failure } from './failed-check-cards.ts';
import type { Scene } from './draw-scene.ts';
import {
  AT_WORK, EXERCISE_SCENES, LESSON_SCENES, SHOP,
} from './lesson-scenes.ts';

export const COURSE_CARD: Card = {
  title: 'Learn Kubernetes by building the parts that keep it running',
  aside: 'In your browser, in TypeScript',
  scene: SHOP,
};

export const CLUSTER_CARD: Card = {
  title: 'A cluster of your own',
  below: 'Type kubectl, break something, go back in time.',
  aside: 'In your browser',
  scene: SHOP,
};

interface Taught {
  readonly slug: string;
  readonly title: string;
  readonly minutes: number;
}

export function lessonCard(
  { slug, title, minutes, question }: Taught & { readonly question: string },
): Card {
  return {
    title, below: question, aside: `Lesson · ${minutes} minutes`,
    scene: LESSON_SCENES[slug] ?? SHOP,
  };
}

/** Returns the type of component that an exercise implements, given the name of
 *  the component that it replaces. For example, 'kubelet/node-1' yields
 *  'kubelet'. */
function partIn(slot: string): string {
  return /kubelet|scheduler/.exec(slot)?.[0] ?? 'controller';
}

export function exerciseCard(
  { slug, title, minutes, slot }: Taught & { readonly slot: string },
): Card {
  return {
    title, below: `You write the ${partIn(slot)}`, isYours: true,
    aside: `Exercise · ${minutes} minutes`,
    scene: EXERCISE_SCENES[slug] ?? AT_WORK,
  };
}

export function failureCard({ says, scene }: Failure): Card {
  return {
    title: says, below: 'Find my mistake', isYours: true,
    aside: 'A run you can replay', scene,
  };
}

export function questionCard(title: string, scene: Scene): Card {
  return { title, aside: 'Press Play. What happens next?', scene };
}

/** Returns the alt text for a card's image. */
export function altOf({ title, below, scene }: Card): string {
  const { machines, yours } = scene;
  const houses = machines.filter((each) => !each.isOutside && !each.isSold);
  const dark = houses.filter(({ isDark }) => isDark).length;
  const waiting = machines.filter(({ fate }) => fate === 'in-vain')
    .reduce((sum, { crowd = 0 }) => sum + crowd, 0);
  const seen = [
    houses.length === 1
      ? 'a house on a quay' : `${houses.length} houses on a quay`,
    dark > 0 ? `${dark} without light` : '',
    machines.some(({ isSold }) => isSold) ? 'a sign that says SOLD' : '',
    waiting > 0 ? `${waiting} passengers who wait in vain` : '',
    yours === undefined ? '' : 'and somebody in a blue cap at work',
  ].filter((each) => each !== '').join(', ');
  const said = [title, below ?? ''].filter((each) => each !== '')
    .map((each) => (/[.?!]$/.test(each) ? each : `${each}.`)).join(' ');
  return `${said} A drawing: ${seen}.`;
}
