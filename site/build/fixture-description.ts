// Describes in prose the predefined cluster (fixture) that a scenario starts
// from, such as 'trio' or 'mixed'.
import { CONTROL_PLANES, FIXTURES } from '../../grader/scenario/index.ts';

type Node = (typeof FIXTURES)[string][number];

/** Returns a description such as 'A cluster of 3 nodes, each with 4 CPUs and
 *  8Gi.' The fixture's name may be followed by a start time, as in 'solo
 *  epoch=2026-12-01T00:00:00Z'. */
export function fixtureText(fixture: string): string {
  const [name = '', ...options] = fixture.split(' ');
  const [, date] = /^epoch=(.*)T/.exec(options.join(' ')) ?? [];
  const machines = CONTROL_PLANES[name]?.machines;
  const text = nodesText(name) + (machines === undefined ? ''
    : ` Its control plane has ${machines} machines more.`);
  return date === undefined ? text : `${text} There it is ${date}.`;
}

function nodesText(name: string): string {
  const nodes = FIXTURES[name];
  if (nodes === undefined) throw new Error(`there is no fixture "${name}"`);
  const [first, ...others] = nodes;
  if (first === undefined) return 'A cluster without a node.';
  if (others.length === 0) {
    return `A cluster of one node with ${sizeOf(first)}.`;
  }
  const groups = new Map<string, string[]>();
  for (const node of nodes) {
    const about = aboutOf(node);
    groups.set(about, [...groups.get(about) ?? [], node.name]);
  }
  const head = `A cluster of ${nodes.length} nodes`;
  if (groups.size === 1) return `${head}, each with ${aboutOf(first)}.`;
  const parts = [...groups].map(([about, names]) =>
    `${names.join(', ')} with ${about}`);
  return `${head}: ${parts.join('; ')}.`;
}

function sizeOf({ cpu, memory }: Node): string {
  return `${cpu} CPUs and ${memory}`;
}

function aboutOf(node: Node): string {
  const { labels = {}, taints = [] } = node;
  return [
    sizeOf(node),
    ...Object.entries(labels).map(([key, value]) => `label ${key}=${value}`),
    ...taints.map(({ key, value = '', effect }) =>
      `taint ${key}=${value}:${effect}`),
  ].join(', ');
}
