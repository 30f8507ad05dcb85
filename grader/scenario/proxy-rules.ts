// The scenario command `rules of NODE`, which prints the rules that kube-proxy
// has installed on a node.

import { NodeRules } from '@clusterwright/engine';
import type { Call } from './commands.ts';
import { excerpt } from './values.ts';

export function rules({ session: { cluster }, given }: Call): string {
  const node = given['NODE']!;
  if (!cluster.nodes.includes(node)) {
    throw new Error(`expected a node (${cluster.nodes.join(', ')}), found "${
      excerpt(node)}"`);
  }
  const found = new NodeRules(node);
  for (const entry of cluster.entries()) found.read(entry);
  const flags = { ...cluster.flags['*'], ...cluster.flags['kube-apiserver'] };
  return found.text(flags['service-cluster-ip-range']);
}
