// kubectl top. Its subcommands are in top/.
// Upstream: kubectl/pkg/cmd/top.

import { family } from '../parent-command.ts';
import { topNodes } from '../top/nodes.ts';
import { topPods } from '../top/pods.ts';

export const top = family('top', 'Shows how much CPU and memory is used.', {
  node: topNodes, nodes: topNodes, no: topNodes,
  pod: topPods, pods: topPods, po: topPods,
}, ['kubectl top pods']);
