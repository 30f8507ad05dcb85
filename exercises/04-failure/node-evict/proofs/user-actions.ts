// Configures the tests that generate random user actions. Here, the actions
// happen while the learner's code evicts Pods.

import type { UserActions } from '#kit';

const TAINTS = '[{"key":"maintenance","effect":"NoExecute"}]';

export const people: UserActions = {
  fixture: 'trio epoch=2026-12-01T08:00:00Z', namespace: 'default',
  name: 'web', until: 60, rest: 60, also: ['taints'],
  usual: {
    run: '40s',
    steps: [
      'at 0s kubectl create deployment web --image=nginx:1.27 --replicas=3',
      `at 15s kubectl patch node node-1 -p '{"spec":{"taints":${TAINTS}}}'`,
    ],
  },
  again: 'kubectl label pods --all seen=yes --overwrite',
};
