// kubectl set image.
// Upstream: kubectl/pkg/cmd/set/set_image.go. The behavior matches kubectl's.

import { UsageError } from '../errors.ts';
import type { Verb } from '../invocation.ts';
import {
  changePods, RECORDING, split, withContainers,
} from './pod-template.ts';

export const image: Verb = {
  about: 'Changes the images of containers.',
  usage: '(-f FILENAME | TYPE NAME) CONTAINER=IMAGE …',
  flags: RECORDING,
  examples: [
    'kubectl set image deployment/web nginx=nginx:1.27',
    "kubectl set image daemonset logs '*=fluentd:v1.17'",
  ],
  run(invocation) {
    const [objects, changes] = split(invocation.args.words, (word) =>
      /^[^=]+=/.test(word), 'image');
    const images = new Map(changes.map((change) => {
      const equals = change.indexOf('=');
      return [change.slice(0, equals), change.slice(equals + 1)] as const;
    }));
    if (images.size === 0) {
      throw new UsageError('at least one image update is required');
    }
    if (images.size > 1 && images.has('*')) {
      throw new UsageError('all containers are already specified by *, but saw '
        + 'more than one container_name=container_image pairs');
    }
    return changePods(invocation, objects, {
      done: 'image updated',
      failure: 'failed to patch image update to pod template:',
      of: (pod, problem) => [...images].reduce((next, [wanted, to]) => {
        const changed = withContainers(next,
          (name) => wanted === '*' || name === wanted,
          (container) => ({ ...container, image: to }));
        if (changed !== undefined) return changed;
        problem(`unable to find container named "${wanted}"`);
        return next;
      }, pod),
    });
  },
};
