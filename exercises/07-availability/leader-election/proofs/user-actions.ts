// Configures the tests that generate random user actions. Here, one of two
// controller managers uses the learner's leader election.

import type { UserActions } from '#kit';

export const people: UserActions = {
  fixture: 'solo epoch=2026-12-01T08:00:00Z control-planes=2 api-servers=1',
  namespace: 'default', name: 'web', until: 30, rest: 40,
  usual: {
    run: '15s',
    steps: ['at 5s kubectl create deployment shop --image=nginx:1.27'],
  },
  again: 'kubectl delete pods --selector=app=shop --grace-period=0 --force',
};
