// Configures the tests that generate random user actions. Here, the actions
// happen while the learner's code counts passengers.

import type { UserActions } from '#kit';

export const people: UserActions = {
  fixture: 'solo epoch=2026-12-01T08:00:00Z', namespace: 'ferry', name: 'web',
  until: 20, rest: 35,
  usual: {
    run: '10s',
    steps: [
      'at 0s kubectl apply -f ferry.yaml',
      'at 5s kubectl create configmap family -n ferry '
        + '--from-literal=arriving=3',
    ],
  },
  again: 'kubectl annotate configmap passengers -n ferry seen=yes --overwrite',
};
