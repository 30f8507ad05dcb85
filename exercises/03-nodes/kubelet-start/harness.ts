// The kubelet around your syncPod: it registers the node, renews its Lease,
// watches for Pods that are bound to it, looks at the runtime every second, and
// calls you. What has ended it lets start again in its time, which is the next
// stage's task.
// Real thing: pkg/kubelet, of which SyncPod is the part that you write.

import type { Component } from '#engine';
import { describeMissing, kubeletWith } from '#kit';
import type { PodSteps } from '#kit';
import type { KubeletContext, Learner } from './contract.ts';

export function harness(learner: Learner): Component {
  return (ctx) => kubeletWith({
    syncPod: (steps) =>
      learner.syncPod(steps.pod, { ...ctx, ...stepsFor(steps) }),
  })(ctx);
}

interface KubeletExtras {
  readonly cri: Pick<PodSteps, 'list' | 'runPodSandbox' | 'hasImage'
    | 'pullImage' | 'createContainer' | 'startContainer'>;
  readonly report: KubeletContext['report'];
}

/** What a kubelet has beside all that other components have. */
export function stepsFor(steps: PodSteps): KubeletExtras {
  return {
    cri: {
      list: () => steps.list(),
      runPodSandbox: () => steps.runPodSandbox(),
      hasImage: (image) => steps.hasImage(image),
      pullImage: (container) => steps.pullImage(container),
      createContainer: (sandbox, container) =>
        steps.createContainer(idFor('createContainer', sandbox), container),
      startContainer: (id, container) =>
        steps.startContainer(idFor('startContainer', id), container),
    },
    report: ({ phase, ready }) => steps.tell({ phase, isReady: ready }),
  };
}

/** Throws where the runtime would be asked about nobody. Here the learner's
 *  line is known. */
export function idFor(method: string, id: string): string {
  if (typeof id === 'string') return id;
  throw new Error(`${method} wants an id, and was given ${
    describeMissing(id) ?? 'something else'}`);
}
