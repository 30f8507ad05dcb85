// Makes the table of a scheduler's decision from a run's journal: what each
// filter and each score said of every node. This file needs the engine, so only
// the build and workers read it.
import { explainDecisions, explainPod } from '../../../engine/index.ts';
import type {
  ExplainedNode, JournalEntry, LaneEvent, PodExplanation, WhichAttempt,
} from '../../../engine/index.ts';
import type { Cell, WhyMatrix } from './drawing.ts';

/** Gives the table of one attempt. Throws if the scheduler never decided about
 *  the Pod, or decided by other rules than those that would be shown. */
export function whyMatrix(
  entries: readonly JournalEntry[], pod: string, attempt: WhichAttempt,
  config?: string,
): WhyMatrix {
  const explanation = explainPod(entries, pod, { attempt, config });
  if (explanation.attempts === 0 || explanation.hasOtherRules) {
    throw new Error(explanation.why.join(' '));
  }
  return matrixOf(explanation);
}

/** Gives the filters alone, at the first attempt, and the scheduler's sentence
 *  without what it says of ways out. */
export function filterMatrix(
  entries: readonly JournalEntry[], pod: string,
): WhyMatrix {
  const matrix = whyMatrix(entries, pod, 'first');
  const said = /^.*? available: .*?\.(?= |$)/.exec(matrix.said)?.[0] ?? '';
  return { ...matrix, scores: [], said };
}

export function matrixOf(explanation: PodExplanation): WhyMatrix {
  const { pod, nodes, nodeName, message, why, ways } = explanation;
  const longest = nodes.reduce<ExplainedNode['filters']>((most, { filters }) =>
    (filters.length > most.length ? filters : most), []);
  const scores = nodes.find((node) => node.scores.length > 0)?.scores ?? [];
  const ofScore = (node: ExplainedNode, at: number): Cell => {
    const score = node.scores[at];
    return score === undefined ? null : [score.normalized, score.raw];
  };
  return {
    pod: pod.slice(pod.indexOf('/') + 1),
    nodes: nodes.map((node) => ({
      name: node.nodeName, room: node.room,
      ...(node.whyNot === undefined ? {} : { whyNot: node.whyNot }),
    })),
    filters: longest.map(({ plugin }, at) => ({
      plugin, cells: nodes.map(({ filters }) => (
        filters[at] === undefined ? null : filters[at].reasons.join(', '))),
    })),
    scores: scores.map(({ plugin, weight }, at) => ({
      plugin, weight, cells: nodes.map((node) => ofScore(node, at)),
    })),
    ...(nodeName === undefined ? {} : { chosen: nodeName }),
    said: message, why, ways: ways.map(({ text }) => text),
  };
}

/** Gives the table of the decision of which one entry tells, if it does. */
export function decisionAt(
  entries: readonly JournalEntry[], index: number, config?: string,
): WhyMatrix | undefined {
  const explanation = explainDecisions(entries, [index], { config }).get(index);
  return explanation === undefined || explanation.hasOtherRules
    ? undefined : matrixOf(explanation);
}

/** Gives the tables of the decisions that are steps of a picture, by their
 *  steps. Those of a scheduler with other rules are left out. */
export function decisionsIn(
  entries: readonly JournalEntry[], events: readonly LaneEvent[],
  config?: string,
): Readonly<Record<number, WhyMatrix>> | undefined {
  const places = events.map(({ index }) => index);
  const told = explainDecisions(entries, places, { config });
  const tables = events.flatMap(({ index }, step) => {
    const explanation = told.get(index);
    return explanation === undefined || explanation.hasOtherRules ? []
      : [[step, matrixOf(explanation)] as const];
  });
  return tables.length === 0 ? undefined : Object.fromEntries(tables);
}
