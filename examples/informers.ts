// API reference examples for informers and work queues.

import type { Informer, Lister, v1, Workqueue } from '#engine';
import { keyOf, nodes } from '#engine';
import type { Examples } from './example.ts';

export const informers: Examples = {
  async Informer(ctx) {
    const informer: Informer<v1.Node> = ctx.informer(nodes);
    await informer.synced;
    ctx.log(`${informer.get('node-1')?.kind}`); // Node
  },

  'informer.onAdd'(ctx, { informer }) {
    informer.onAdd((pod) => ctx.log(`${keyOf(pod)} is there`));
    // default/web is there
  },

  async 'informer.onUpdate'(ctx, { informer }) {
    informer.onUpdate((_before, after) => ctx.log(`${after.kind} changed`));
    const patch = { merge: { metadata: { labels: { tier: 'front' } } } };
    await ctx.client.pods.patch('default/web', patch); // Pod changed
  },

  async 'informer.onDelete'(ctx, { informer }) {
    informer.onDelete((pod) => ctx.log(`${keyOf(pod)} is gone`));
    await ctx.client.pods.delete('default/web', { gracePeriodSeconds: 0 });
    // default/web is gone
  },

  async 'informer.hasSynced'(ctx) {
    const informer = ctx.informer(nodes);
    if (!informer.hasSynced) await informer.synced;
    ctx.log(`${informer.hasSynced}`); // true
  },

  async 'informer.synced'(ctx) {
    const informer = ctx.informer(nodes);
    await informer.synced;
    ctx.log(`${informer.list().length} node`); // 1 node
  },

  'informer.get'(ctx, { informer }) {
    ctx.log(`${informer.get('default/web')?.status.phase}`); // Running
  },

  'informer.list'(ctx, { informer }) {
    const web = informer.list({ labelSelector: 'app=web' });
    ctx.log(web.map(keyOf).join()); // default/web
  },

  Lister(ctx, { informer }) {
    const count = (pods: Lister<v1.Pod>) => pods.list().length;
    ctx.log(`${count(informer)} Pod`); // 1 Pod
  },

  'informer.indexBy'(ctx, { informer }) {
    const byNode = informer.indexBy((pod) => pod.spec.nodeName);
    ctx.log(byNode.list('node-1').map(keyOf).join()); // default/web
  },

  'index.list'(ctx, { informer }) {
    const index = informer.indexBy((pod) => pod.status.phase);
    ctx.log(`${index.list('Failed').length} failed`); // 0 failed
  },

  'informer.mayWait'(ctx, { informer }) {
    informer.mayWait(true);
    informer.onAdd((pod) => ctx.log(keyOf(pod))); // default/web
  },

  Workqueue(ctx, { informer }) {
    const queue: Workqueue = ctx.queue('pods');
    informer.onAdd((pod) => queue.add(keyOf(pod)));
    ctx.reconcile(queue, 1, async (key) => ctx.log(key)); // default/web
  },

  'queue.add'(ctx, { queue }) {
    queue.add('default/web');
    queue.add('default/web');
    ctx.log(`${queue.length} key`); // 1 key
  },

  async 'queue.addAfter'(ctx, { queue }) {
    queue.addAfter('default/web', 3_000);
    ctx.log(`${queue.length} now`); // 0 now
    ctx.log(await queue.get()); // default/web
  },

  async 'queue.addRateLimited'(ctx, { queue }) {
    queue.addRateLimited('default/web');
    ctx.log(`${queue.length} now`); // 0 now
    ctx.log(await queue.get()); // default/web
  },

  'queue.forget'(ctx, { queue }) {
    queue.addRateLimited('default/web');
    queue.forget('default/web');
    ctx.log(`${queue.failures('default/web')} failures`); // 0 failures
  },

  'queue.failures'(ctx, { queue }) {
    queue.addRateLimited('default/web');
    ctx.log(`${queue.failures('default/web')} failure`); // 1 failure
  },

  async 'queue.get'(ctx, { queue }) {
    queue.add('default/web');
    ctx.log(await queue.get()); // default/web
  },

  async 'queue.done'(ctx, { queue }) {
    queue.add('default/web');
    queue.done(await queue.get());
    ctx.log(`${queue.length} left`); // 0 left
  },

  'queue.length'(ctx, { queue }) {
    queue.add('default/web');
    ctx.log(`${queue.length}`); // 1
  },
};
