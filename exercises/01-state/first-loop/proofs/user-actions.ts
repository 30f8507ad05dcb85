// Configures the tests that generate random user actions. Here, the actions
// affect the Pod that the learner's code must keep in existence.

import type { UserActions } from '#kit';

const GONE = 'kubectl delete pod web -n ferry --grace-period=0 --force';

export const people: UserActions = {
  fixture: 'solo epoch=2026-12-01T08:00:00Z', namespace: 'ferry', name: 'web',
  until: 60, rest: 75,
  usual: {
    run: '30s',
    steps: ['at 0s kubectl create namespace ferry', `at 15s ${GONE}`],
  },
  again: GONE,
};
