// Answers "why this node?" and "why is it Pending?" in a few plain sentences.
// Upstream: no equivalent.

import type * as v1 from '../../../machinery/api/v1.ts';
import { controllerOf } from '../../../machinery/api/owners.ts';
import type { ScoreVerdict } from '../plugin-results.ts';
import type { ExplainedNode } from './explain-pod.ts';
import type { Explanation } from './explanations.ts';
import { OTHERWISE } from './rejection-reasons.ts';

/** The maximum number of nodes that one sentence names. */
const NAMES_MAX = 4;

type Told = Omit<Explanation, 'nodes'>
  & { readonly nodes: readonly ExplainedNode[] };

export function sentencesOf(told: Told, pod: v1.Pod): readonly string[] {
  const { hasOtherRules, nodes, nodeName, failure } = told;
  const { kind, name: owner } = controllerOf(pod) ?? {};
  return [
    ...hasOtherRules ? ['The scheduler of this run decides by rules of its '
      + 'own. What follows is what Kubernetes\' own would say.'] : [],
    ...kind === 'DaemonSet' ? [`The DaemonSet ${owner} makes a Pod for each `
      + 'node, and this one may go nowhere else.'] : [],
    ...nodeName === undefined ? whyNone(told, pod) : whyThis(told, pod),
    ...failure === undefined ? [] : [`But the choice was lost: ${failure}.`],
    ...refusals(nodes),
  ];
}

function whyNone(
  { nodes, victims, nominatedNodeName, message }: Told,
  { metadata: { name } }: v1.Pod,
): readonly string[] {
  if (nodes.length === 0) return ['There is no node.'];
  if (nodes.some(({ isFeasible }) => isFeasible)) return [message];
  const none = nodes.length === 1 ? `The only node may not take ${name}.`
    : `None of the ${nodes.length} nodes may take ${name}.`;
  if (nominatedNodeName === undefined) return [none];
  const who = victims.map((key) => key.slice(key.indexOf('/') + 1));
  return [none, who.length === 0 ? `It waits for room on ${nominatedNodeName}.`
    : `Less important Pods have to leave ${nominatedNodeName} for it: ${
      who.join(', ')}.`];
}

function whyThis(
  { nodes, nodeName, victims }: Told,
  { metadata: { name } }: v1.Pod,
): readonly string[] {
  const chosen = nodes.find((node) => node.nodeName === nodeName);
  if (chosen === undefined) return [];
  const others = nodes.filter((node) => node.isFeasible && node !== chosen)
    .toSorted((a, b) => b.total - a.total);
  const [next] = others;
  if (next === undefined) {
    return [nodes.some(({ filters }) => filters.length === 0)
      ? `Room had been made for ${name} on ${nodeName}, so no other node was `
        + `looked at.${victims.length === 0 ? '' : ` ${listed(victims
          .map((key) => key.slice(key.indexOf('/') + 1)))} had to leave.`}`
      : `Only ${nodeName} may take ${name}, so nothing had to be compared.`];
  }
  const equals = others.filter(({ total }) => total === chosen.total);
  if (equals.length > 0) {
    const names = equals.map((node) => node.nodeName);
    return [`${nodeName} and ${listed(names)} are equally good, with ${
      chosen.total} points each. Chance has decided.`];
  }
  return [
    `${nodeName} has the most points: ${chosen.total}. Next is ${
      next.nodeName} with ${next.total}.`,
    ...difference(chosen, next),
  ];
}

/** Names the score plugin that favors the chosen node most over the
 *  runner-up. */
function difference(
  chosen: ExplainedNode,
  next: ExplainedNode,
): readonly string[] {
  const points = ({ normalized, weight }: ScoreVerdict): number =>
    normalized * weight;
  const [most] = chosen.scores.map((score, i) => {
    const other = next.scores[i]!;
    return { ...score, own: points(score), other: points(other) };
  }).toSorted((a, b) => (b.own - b.other) - (a.own - a.other));
  if (most === undefined || most.own <= most.other) return [];
  return [`${most.plugin} makes the largest difference: ${most.own} against ${
    most.other}.`];
}

/** Returns one sentence per rejection reason, grouping the nodes that share
 *  it. */
function refusals(nodes: readonly ExplainedNode[]): readonly string[] {
  const byTrouble = new Map<string, string[]>();
  for (const { nodeName, whyNot } of nodes) {
    if (whyNot === undefined) continue;
    const names = byTrouble.get(whyNot) ?? [];
    byTrouble.set(whyNot, [...names, nodeName]);
  }
  return [...byTrouble].map(([trouble, names]) => {
    if (names.length === nodes.length && trouble.startsWith(OTHERWISE)) {
      return `The reason is the same everywhere: ${
        trouble.slice(OTHERWISE.length)}.`;
    }
    return names.length === 1 ? `${names[0]} ${trouble}.`
      : `Each of ${listed(names)} ${trouble}.`;
  });
}

function listed(names: readonly string[]): string {
  if (names.length > NAMES_MAX) {
    const some = names.slice(0, NAMES_MAX - 1).join(', ');
    return `${some} and ${names.length - NAMES_MAX + 1} more`;
  }
  const last = names.at(-1)!;
  return names.length === 1 ? last
    : `${names.slice(0, -1).join(', ')} and ${last}`;
}
