// Configures the tests that generate random user actions. Here, the cluster's
// ReplicaSet controller uses the learner's informer.

import type { UserActions } from '#kit';

export const people: UserActions = {
  fixture: 'solo epoch=2026-12-01T08:00:00Z', namespace: 'default',
  name: 'web', until: 30, rest: 30,
  usual: {
    run: '20s',
    steps: [
      'at 0s kubectl apply -f sets.yaml',
      'at 8s kubectl delete pods --selector=app=till --wait=false',
    ],
  },
  again: 'kubectl delete pods --selector=app=till --grace-period=0 --force',
};
