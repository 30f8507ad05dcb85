// Turns the learner's function into a cluster component. This code runs in the
// sandbox.

import { pods } from '#engine';
import type { Component, v1 } from '#engine';
import type { Learner } from './contract.ts';

export const KEY = 'default/web';

const TEMPLATE = {
  apiVersion: 'v1', kind: 'Pod',
  metadata: { namespace: 'default', name: 'web' },
  spec: { containers: [{ name: 'web', image: 'nginx:1.27' }] },
} as unknown as v1.Pod;

export function harness(learner: Learner): Component {
  return (ctx) => {
    const queue = ctx.queue('keep-one');
    const informer = ctx.informer(pods, { namespace: 'default' });
    informer.onUpdate(() => queue.add(KEY));
    informer.onDelete(() => queue.add(KEY));
    queue.add(KEY);
    ctx.reconcile(queue, 1, () =>
      learner.keepOne(TEMPLATE, informer.get(KEY), ctx));
  };
}
