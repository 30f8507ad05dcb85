// Explains why a learner's scheduler decided otherwise than kube-scheduler: by
// a plugin that the file does not have, or by one that says something else.

import type { Rejection } from '@clusterwright/engine';
import type { Answer } from './asked-cluster.ts';
import type { Placement } from './recorded-table.ts';
import type { Abilities } from './stages.ts';

export interface Difference {
  readonly pod: string;
  /** 'n1 or n2', 'no node' */
  readonly expected: string;
  readonly found: string;
  /** Part of kube-scheduler that makes the difference: 'the score
   *  ImageLocality'. Several Pods may differ by the same. */
  readonly part: string;
  /** Sentence without a full stop. */
  readonly why: string;
  /** Set if the exercise does not ask for that part. */
  readonly isBeyond?: true;
}

export interface Question {
  readonly placement: Placement;
  readonly answer: Answer;
  readonly abilities: Abilities;
  /** True if kube-scheduler was configured to score in another way. */
  readonly isConfigured: boolean;
  /** Gives how important the Pods of these names are, as a text that is the
   *  same for equally important ones. */
  readonly importance: (names: readonly string[]) => string;
  /** Says why kube-scheduler would not let the Pod onto this node. */
  readonly rejectionOn: (nodeName: string) => Rejection | undefined;
}

/** Undefined: the answer is right, as any of the best nodes is. */
export function differenceIn(question: Question): Difference | undefined {
  const { placement, answer, abilities } = question;
  const { node, best = [], scores = {}, victims = [] } = placement;
  const { nodeName } = answer;
  if (victims.length > 0 || answer.victims.length > 0) {
    return differenceInVictims(question);
  }
  const feasible = [...Object.keys(scores), ...best];
  const right = abilities.scores.length > 0 ? best : feasible;
  if (node === null ? nodeName === undefined : right.includes(nodeName!)) {
    return undefined;
  }
  const both = {
    pod: placement.pod.metadata.name, found: nodeName ?? 'no node',
    expected: node === null ? 'no node' : anyOf(best),
  };
  if (nodeName === undefined) return { ...both, ...refusedAll(question) };
  if (!feasible.includes(nodeName)) {
    return { ...both, ...letIn(question, nodeName) };
  }
  const why = lowerScore(placement, nodeName, abilities);
  return { ...both, ...why.isBeyond ? why : excuseFor(question) ?? why };
}

/** Finds why kube-scheduler's own numbers are not those of the exercise. */
function excuseFor({ isConfigured, placement }: Question): Why | undefined {
  if (isConfigured) {
    const why = 'its configuration scores these nodes in another way';
    return { part: 'a configuration', why, isBeyond: true };
  }
  return placement.pod.spec.resources && {
    part: 'requests of a whole Pod', isBeyond: true,
    why: 'it scores this Pod by its containers, and not by spec.resources',
  };
}

/** Names as many nodes as one can take in. */
const NODES_MAX = 3;

function anyOf(nodes: readonly string[]): string {
  return nodes.length > NODES_MAX
    ? `any of ${nodes.length} nodes` : nodes.join(' or ');
}

type Why = Pick<Difference, 'part' | 'why' | 'isBeyond'>;

/** `deed` says what the part did here: 'refuses n1'. */
function because(part: string, isMissing: boolean, deed: string): Why {
  return isMissing
    ? { part, why: `your file lacks ${part}, which ${deed}`, isBeyond: true }
    : { part, why: `${part} ${deed}` };
}

function differenceInVictims(
  { placement, answer, abilities, importance }: Question,
): Difference | undefined {
  const { pod, victims = [] } = placement;
  if (importance(victims) === importance(answer.victims)) return undefined;
  const words = (names: readonly string[]): string =>
    (names.length === 0 ? 'nobody leaves' : `${names.join(', ')} ${
      names.length === 1 ? 'leaves' : 'leave'}`);
  return {
    pod: pod.metadata.name,
    expected: words(victims), found: words(answer.victims),
    ...because('preemption', !abilities.evicts, 'makes room for more important '
      + 'Pods, at the least cost for others'),
  };
}

/** Explains a Pod that the file let nowhere, though a node would do. */
function refusedAll({ placement, answer }: Question): Why {
  const { podAffinity, podAntiAffinity } = placement.pod.spec.affinity ?? {};
  const isAboutPods = (podAffinity ?? podAntiAffinity) !== undefined;
  if (answer.message === undefined && isAboutPods) {
    return {
      part: 'wishes about other Pods', isBeyond: true,
      why: 'no file is asked about a Pod that wants others near or far',
    };
  }
  return {
    part: 'your filter',
    why: answer.message === undefined ? 'your file says nothing about this Pod'
      : `your file says "${answer.message}"`,
  };
}

function letIn(
  { abilities, rejectionOn }: Question,
  nodeName: string,
): Why {
  const rejection = rejectionOn(nodeName);
  if (rejection === undefined) {
    return { part: 'a filter', why: `${nodeName} may not take this Pod` };
  }
  const { plugin, reasons } = rejection;
  return because(`the filter ${plugin}`, !abilities.filters.includes(plugin),
    `refuses ${nodeName}: ${reasons.join(', ')}`);
}

function lowerScore(
  { scores = {}, best = [] }: Placement,
  nodeName: string,
  { scores: known }: Abilities,
): Why {
  const [winner = ''] = best;
  const gap = (plugin: string): number =>
    (scores[winner]?.[plugin] ?? 0) - (scores[nodeName]?.[plugin] ?? 0);
  const sumOf = (node: string): number => known.reduce((sum, plugin) =>
    sum + (scores[node]?.[plugin] ?? 0), 0);
  // Finds nothing wrong with a file that chooses the best by what it knows.
  const isBestKnown = Object.keys(scores).every((node) =>
    sumOf(node) <= sumOf(nodeName));
  if (!isBestKnown) return numbersOf(scores, [winner, nodeName], known);
  const [plugin = ''] = Object.keys(scores[winner] ?? {})
    .filter((each) => !known.includes(each)).sort((a, b) => gap(b) - gap(a));
  const scope = plugin === 'PodTopologySpread'
    ? ' for constraints and Services' : '';
  return because(`the score ${plugin}${scope}`, true,
    `gives ${winner} ${scores[winner]?.[plugin] ?? 0} and ${nodeName} ${
      scores[nodeName]?.[plugin] ?? 0}`);
}

/** Shows the right points in which both nodes differ. The file's own numbers
 *  are not known: only the nodes that it chooses are seen. */
function numbersOf(
  scores: NonNullable<Placement['scores']>,
  nodes: readonly string[],
  known: readonly string[],
): Why {
  const apart = known.filter((plugin) =>
    new Set(nodes.map((node) => scores[node]?.[plugin] ?? 0)).size > 1);
  const points = nodes.map((node) => {
    const each = (apart.length > 0 ? apart : known).map((plugin) =>
      `${plugin} ${scores[node]?.[plugin] ?? 0}`);
    return `${node} has ${each.join(', ')}`;
  });
  return {
    part: 'your scores',
    why: `the real one's weighted scores are: ${points.join('; ')}`,
  };
}
