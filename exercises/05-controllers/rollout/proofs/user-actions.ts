// Configures the tests that generate random user actions. Here, the actions
// affect a Deployment whose rollouts use the learner's `nextSizes`.

import type { UserActions } from '#kit';

export const people: UserActions = {
  fixture: 'trio epoch=2026-12-01T08:00:00Z', namespace: 'default',
  name: 'web', until: 60, rest: 30,
  usual: {
    run: '50s',
    steps: [
      'at 0s kubectl create deployment web --image=nginx:1.27 --replicas=3',
      'at 15s kubectl set image deployment/web nginx=nginx:1.28',
    ],
  },
  again: 'kubectl set env deployment/web SEEN=yes',
};
