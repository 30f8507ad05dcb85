// Runs the scheduler, stage three: takes Pods in order, asks filter and scores,
// binds without waiting for the answer, and wakes up when something changes.
// The stages before stand below; nothing of theirs is to be changed.
// Real thing: pkg/scheduler, with three queues in backend/queue. Here whoever
// has no node is looked for among all Pods; build it otherwise if you like.

import type { ComponentContext, NodeName, v1 } from '#engine';
import { keyOf, nodes, pods } from '#engine';
import { bestOf, tellPlaced, tellRefused } from './contract.ts';
import type { NodeInfo } from './contract.ts';
import { filter, scores } from '../scheduler-score/solution.ts';

// ---- stage three: the loop ----

const NOWHERE = '';
const LOOK = 'look';

export async function run(ctx: ComponentContext): Promise<void> {
  const allNodes = ctx.informer(nodes);
  const allPods = ctx.informer(pods);
  const podsOn = allPods.indexBy(({ spec }) => spec.nodeName ?? NOWHERE);
  const bell = ctx.queue('scheduling');
  allPods.onAdd(() => bell.add(LOOK));
  // TODO 5: who else has to ring? bell.addAfter(LOOK, 1_000) does so later.

  const infoOf = (node: v1.Node): NodeInfo =>
    ({ node, pods: podsOn.list(node.metadata.name) });

  const place = (pod: v1.Pod): void => {
    const infos = allNodes.list().map(infoOf);
    const reasons = infos.map((info) => filter(pod, info));
    const feasible = infos.filter((_, i) => reasons[i] === undefined);
    if (feasible.length === 0) {
      void tellRefused(ctx, pod, reasons.map(String));
      return; // TODO 4: and when is it tried again?
    }
    const nodeName = bestOf(scores(pod, feasible));
    // TODO 2: bind it, and go on without the answer. Until podsOn shows it
    // there, infoOf has to count it.
    void [nodeName, bind];
  };

  const bind = async (pod: v1.Pod, nodeName: NodeName): Promise<void> => {
    await ctx.client.pods.bind(keyOf(pod), nodeName, { uid: pod.metadata.uid });
    tellPlaced(ctx, pod, nodeName); // TODO 3: and if the bind fails?
  };

  // Runs once the bell has rung, and never twice at the same time.
  ctx.reconcile(bell, 1, async () => {
    const name = ctx.flags['scheduler-name'] ?? 'default-scheduler';
    const waiting = podsOn.list(NOWHERE);
    // TODO 1: who of them is yours, and in which order do you place them?
    void [name, waiting, place];
  });
}

export * from '../scheduler-score/solution.ts';
