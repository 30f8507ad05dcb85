// Configures the random user actions that `clusterwright check --outcomes`
// generates to test the scheduler's filter.

import type { UserActions } from '#kit';

export const people: UserActions = {
  fixture: 'mixed epoch=2026-12-01T08:00:00Z', namespace: 'default',
  name: 'web', until: 40, rest: 20, also: ['taints', 'demands'],
  usual: {
    run: '20s',
    steps: [
      'at 0s kubectl create deployment web --image=nginx:1.27 --replicas=3',
    ],
  },
  again: 'kubectl run --image=nginx:1.27 web',
};
