// Collects all link preview cards, keyed by page path, such as 'course/filter'
// or 'x/first-loop/quiet-when-right'. Other pages use the course's default
// card.
import { readFileSync } from 'node:fs';
import { QUESTIONS } from '../cluster/what-if-questions.ts';
import { readStory } from '../cluster/session-script.ts';
import { loadCourse, slugOf } from '../build/course.ts';
import type { Card } from './render-card.ts';
import {
  CLUSTER_CARD, COURSE_CARD, exerciseCard, failureCard, lessonCard,
  questionCard,
} from './card-text.ts';
import { FAILURES } from './failed-check-cards.ts';
import { questionScene } from './what-if-illustration.ts';

/** The name of the default card, which represents the whole course. */
export const COURSE = 'course';

async function question(name: string, opensAt: number): Promise<Card> {
  const text = readFileSync(`site/cluster/questions/${name}.txt`, 'utf8');
  const story = readStory(text);
  const [title = name] = story.about.split('\n');
  return questionCard(title, await questionScene(story, opensAt));
}

async function load(): Promise<ReadonlyMap<string, Card>> {
  const parts = await loadCourse();
  const cards = new Map<string, Card>([
    [COURSE, COURSE_CARD], ['cluster', CLUSTER_CARD],
  ]);
  for (const lesson of parts.flatMap(({ lessons }) => lessons)) {
    const slug = slugOf(lesson);
    cards.set(`course/${slug}`, lessonCard({ slug, ...lesson.data }));
  }
  for (const { data } of parts.flatMap(({ exercises }) => exercises)) {
    cards.set(`exercises/${data.slug}`, exerciseCard(data));
    for (const [check, failure] of Object.entries(FAILURES[data.slug] ?? {})) {
      cards.set(`x/${data.slug}/${check}`, failureCard(failure));
    }
  }
  for (const [name, opensAt] of Object.entries(QUESTIONS)) {
    cards.set(`q/${name}`, await question(name, opensAt));
  }
  return cards;
}

let cards: Promise<ReadonlyMap<string, Card>> | undefined;

/** Loads the link preview cards. They are cached for the whole build, because
 *  some illustrations require running a simulation. */
export function loadCards(): Promise<ReadonlyMap<string, Card>> {
  return cards ??= load();
}
