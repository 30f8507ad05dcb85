// Tests link preview cards: their size, and that their text fits and stays
// legible when a chat app shows them at one-third scale.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import sharp from 'sharp';
import { parse } from 'yaml';
import { CARD, cardSvg } from '../../../../site/link-previews/render-card.ts';
import type { Card } from '../../../../site/link-previews/render-card.ts';
import {
  CLUSTER_CARD, COURSE_CARD, exerciseCard, failureCard, lessonCard,
  questionCard,
} from '../../../../site/link-previews/card-text.ts';
import { FAILURES } from '../../../../site/link-previews/failed-check-cards.ts';
import { onTheQuay } from '../../../../site/link-previews/draw-scene.ts';
import { questionScene }
  from '../../../../site/link-previews/what-if-illustration.ts';
import { Theme } from '../../../../site/link-previews/theme.ts';
import { QUESTIONS } from '../../../../site/cluster/what-if-questions.ts';
import { readStory } from '../../../../site/cluster/session-script.ts';

const MARGIN = 50;
/** The y coordinate of the top of the tallest illustration. Text must end above
 *  it. */
const PICTURE = 304;
const LETTERS_MIN = 26;
/** The height of the area to measure. It excludes the ship, which is drawn when
 *  there are no nodes. */
const SKY = 440;

function filesBelow(folder: string, ending: string): readonly string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith(ending))
    .map((path) => `${folder}/${path}`);
}

const lessons = filesBelow('content', '.mdx').map((path) => lessonCard({
  slug: /([\w-]+)\.mdx$/.exec(path)![1]!,
  ...parse(readFileSync(path, 'utf8').split('---')[1]!),
}));
const exercises = filesBelow('exercises', 'exercise.yaml')
  .filter((path) => !path.startsWith('exercises/template/'))
  .map((path) => parse(readFileSync(path, 'utf8')));
const failures = Object.values(FAILURES)
  .flatMap((each) => Object.values(each).map(failureCard));

async function questions(): Promise<readonly Card[]> {
  return Promise.all(Object.entries(QUESTIONS).map(async ([name, at]) => {
    const text = readFileSync(`site/cluster/questions/${name}.txt`, 'utf8');
    const story = readStory(text);
    return questionCard(
      story.about.split('\n')[0]!, await questionScene(story, at));
  }));
}

/** Renders a card without its illustration, and returns the bounding box of the
 *  rest. */
async function inkOf(card: Card): Promise<Record<string, number>> {
  const svg = cardSvg({ ...card, scene: { machines: [] } });
  const sky = await sharp(Buffer.from(svg))
    .extract({ left: 0, top: 0, width: CARD.width, height: SKY }).toBuffer();
  const { info } = await sharp(sky).trim({ background: '#f5f7f9' })
    .toBuffer({ resolveWithObject: true });
  const [left, top] = [-info.trimOffsetLeft!, -info.trimOffsetTop!];
  return { left, top, right: left + info.width, bottom: top + info.height };
}

async function assertFits(card: Card): Promise<void> {
  const { left, top, right, bottom } = await inkOf(card);
  assert.ok(left! >= MARGIN && right! <= CARD.width - MARGIN,
    `${card.title}: from ${left} to ${right}`);
  assert.ok(top! >= 30 && bottom! <= PICTURE,
    `${card.title}: from ${top} down to ${bottom}`);
}

function longest(cards: readonly Card[]): Card {
  const length = ({ title, below = '' }: Card) => title.length + below.length;
  return cards.toSorted((a, b) => length(b) - length(a))[0]!;
}

test('a card is a PNG of 1200 × 630', async () => {
  const svg = cardSvg(COURSE_CARD);
  const { width, height } = await sharp(Buffer.from(svg)).metadata();
  assert.deepEqual([width, height], [1200, 630]);
  assert.doesNotMatch(svg, /<text|var\(|class=/);
});

test('the longest words of each kind fit', async () => {
  for (const cards of [lessons, exercises.map(exerciseCard), failures]) {
    await assertFits(longest(cards));
  }
});

test('words that are far too long stay on the card', async () => {
  const [lesson] = lessons;
  const long = 'Every Pod of this Deployment is waiting for a node. '.repeat(9);
  const question = `${'Why is that so, and who would know? '.repeat(9)}`;
  await assertFits({ ...lesson!, title: long, below: question });
  await assertFits({ ...lesson!, title: 'PodDisruptionBudget'.repeat(20) });
});

/** Returns the font sizes of an illustration's text, in card pixels. */
function lettersOf(picture: string, theme: Theme): readonly number[] {
  const scales = [1];
  const sizes: number[] = [];
  const tags = picture.matchAll(
    /<(?:(g)([^>]*)|(\/g)|text [^>]*?(?:class="([^"]*)")?)>([^<]*)/g);
  for (const [, group, attributes = '', end, looks = '', text] of tags) {
    if (end) scales.pop();
    else if (group) {
      const own = /scale\(([\d.]+)\)/.exec(attributes)?.[1] ?? 1;
      scales.push(scales.at(-1)! * Number(own));
    } else if (text !== '') {
      sizes.push(theme.lookOf(looks).size * scales.at(-1)!);
    }
  }
  assert.equal(scales.length, 1);
  return sizes;
}

test('no picture has words below 26 px', async () => {
  const theme = new Theme();
  const cards = [
    COURSE_CARD, CLUSTER_CARD, ...lessons, ...exercises.map(exerciseCard),
    ...failures, ...await questions(),
  ];
  for (const { title, scene } of cards) {
    const sizes = lettersOf(onTheQuay(scene).text, theme);
    assert.ok(Math.min(...sizes, LETTERS_MIN) >= LETTERS_MIN,
      `${title}: ${sizes.join(', ')}`);
  }
});

test('each exercise has cards for three kinds of failure', () => {
  for (const { slug, checks } of exercises) {
    const known = checks.map(({ id }: { readonly id: string }) => id);
    const shown = Object.keys(FAILURES[slug] ?? {});
    assert.ok(shown.length >= 3,
      `site/link-previews/failed-check-cards.ts: add ${slug}`);
    assert.deepEqual(shown.filter((id) => !known.includes(id)), [], slug);
  }
});

test('a question shows the machine that has just died', async () => {
  const text = readFileSync('site/cluster/questions/node-dies.txt', 'utf8');
  const { machines } = await questionScene(
    readStory(text), QUESTIONS['node-dies']!);
  assert.deepEqual(machines.map(({ isDark, holds }) => [isDark, holds?.length]),
    [[false, 2], [true, 1], [false, 1]]);
});
