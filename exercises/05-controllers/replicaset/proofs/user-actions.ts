// Configures the tests that generate random user actions. Here, the actions
// affect a Deployment whose Pods the learner's controller manages.

import type { UserActions } from '#kit';

export const people: UserActions = {
  fixture: 'trio epoch=2026-12-01T08:00:00Z', namespace: 'default',
  name: 'web', until: 40, rest: 45,
  usual: {
    run: '30s',
    steps: [
      'at 0s kubectl create deployment web --image=nginx:1.27 --replicas=3',
      'at 15s kubectl delete pods --selector=app=web --wait=false',
    ],
  },
  again: 'kubectl delete pods --selector=app=web --wait=false',
};
