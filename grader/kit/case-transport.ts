// Pure questions: what a learner's function answers without a cluster is asked
// in bulk. An exercise lists the values that matter for each field, and all
// combinations of a few of them are asked. The harness asks, in the learner's
// realm, and leaves the answers in a ConfigMap; a check finds them in the
// journal and compares, where the learner's code does not reach.
// A harness takes this file into that realm, so it imports only what is there.

import type {
  ComponentContext, Informer, Millis, Process, v1,
} from '../../engine/realm.ts';
import type { Run } from './check.ts';
import { caught } from '../sandbox/errors.ts';
import { beginQuestion } from '../sandbox/probe.ts';

/** All ways to choose at most `most` values, one from a list. Those with the
 *  fewest come first, so that the first question with a wrong answer is the
 *  smallest. */
export function* combinations<Value>(
  lists: readonly (readonly Value[])[],
  most: number,
): Generator<readonly Value[]> {
  for (let count = 0; count <= most; count += 1) yield* chosen(lists, count);
}

function* chosen<Value>(
  lists: readonly (readonly Value[])[],
  count: number,
): Generator<readonly Value[]> {
  if (count === 0) {
    yield [];
    return;
  }
  for (const [i, list] of lists.entries()) {
    const others = [...chosen(lists.slice(i + 1), count - 1)];
    for (const value of list) for (const more of others) yield [value, ...more];
  }
}

/** Like the objects of an informer: who tries to change them gets an error. */
export function deepFreeze<T>(value: T): T {
  if (typeof value === 'object' && value !== null) {
    Object.values(Object.freeze(value)).forEach(deepFreeze);
  }
  return value;
}

/** A scenario that wants a harness to ask gives a node this annotation. */
const ASK = 'clusterwright/questions';

/** `about` tells the questions of one stage from those of another whose harness
 *  is the same. */
export function asksQuestions(node: v1.Node, about = 'all'): boolean {
  return node.metadata.annotations?.[ASK] === about;
}

/** Whether the run is there for questions only. */
export function isAsked(run: Run, about = 'all'): boolean {
  return run.objectsAt<v1.Node>('nodes', run.endedAt)
    .some((node) => asksQuestions(node, about));
}

/** Asks all that there is, as soon as a scenario wants it. Answers are cut
 *  after `textMax` characters. */
export function askWhenWanted<Asked>(
  ctx: ComponentContext,
  nodes: Informer<v1.Node>,
  all: () => Iterable<Asked>,
  answer: (asked: Asked) => unknown,
  about = 'all',
  textMax = TEXT_MAX,
): void {
  nodes.onUpdate((before, node) => {
    if (!asksQuestions(node, about) || asksQuestions(before, about)) return;
    ctx.spawn('questions', () => storeAnswers(ctx, all(), answer, textMax));
  });
}

const ANSWERS = { namespace: 'default', name: 'answers' };
/** So many answers make a turn, which has a deadline. */
const TURN = 500;
/** What is longer, or one of more different answers, is wrong in any case; and
 *  a ConfigMap has to hold them. */
const TEXT_MAX = 100;
const TEXTS_MAX = 500;

/** Asks about one thing after the other and stores what is answered. */
export function* storeAnswers<Asked>(
  { client, clock }: ComponentContext,
  all: Iterable<Asked>,
  answer: (asked: Asked) => unknown,
  textMax = TEXT_MAX,
): Process {
  const texts = new Map<string, number>();
  const answers: number[] = [];
  for (const asked of all) {
    beginQuestion(answers.length);
    const text = String(answer(asked)).replace(/\s+/g, ' ').slice(0, textMax);
    if (!texts.has(text)) texts.set(text, texts.size);
    answers.push(texts.get(text)!);
    if (answers.length % TURN === 0) yield* clock.sleep(0);
  }
  beginQuestion(undefined);
  const data = {
    texts: [...texts.keys()].slice(0, TEXTS_MAX).join('\n'),
    answers: answers.join(' '),
  };
  yield* client.configMaps.create({
    apiVersion: 'v1', kind: 'ConfigMap', metadata: ANSWERS, data,
  });
}

/** Begins what answers a question, and may take its time. */
export function withinCase<T>(question: number, begin: () => T): T {
  beginQuestion(question);
  try {
    return begin();
  } finally {
    beginQuestion(undefined);
  }
}

/** How an answer begins that is none, because the function threw. */
export const THREW = 'an error: ';

/** What a function of the learner's answers. Where it throws, that is its
 *  answer to this question, and the others are asked all the same. */
export function catchAsOutput(ask: () => string): string {
  try {
    return ask();
  } catch (error) {
    return describeThrown(error);
  }
}

export function describeThrown(error: unknown): string {
  return `${THREW}${error instanceof Error ? caught(error).message
    : String(error)}`;
}

/** What a function gives back that was to say something at once. Undefined if
 *  it may have done so. */
export function describeMissing(given: unknown): string | undefined {
  if (given === undefined || given === null) return 'nothing';
  const isPromise = typeof (given as { then?: unknown }).then === 'function';
  return isPromise ? 'a promise' : undefined;
}

export interface Answers {
  /** When they were stored. */
  readonly at: Millis;
  /** In the order of the questions; none if nobody answered. They come out of
   *  the learner's realm: any text at all. */
  readonly texts: readonly string[];
}

export function answersIn(run: Run): Answers {
  const key = `${ANSWERS.namespace}/${ANSWERS.name}`;
  const stored = run.of('stored').find((entry) =>
    entry.resource === 'configmaps' && entry.key === key);
  if (stored === undefined) return { at: run.endedAt, texts: [] };
  const { data = {} } = stored.after as v1.ConfigMap;
  const known = (data['texts'] ?? '').split('\n');
  const texts = (data['answers'] ?? '').split(' ')
    .map((index) => known[Number(index)] ?? 'one answer of very many');
  return { at: stored.at / 1000, texts };
}
