// Configures the tests that generate random user actions. Here, the cluster's
// DNS server uses the learner's function.

import type { UserActions } from '#kit';

export const people: UserActions = {
  fixture: 'solo dns=pods epoch=2026-12-01T08:00:00Z', namespace: 'default',
  name: 'ledger-0', until: 30, rest: 20,
  usual: {
    run: '20s',
    steps: [
      'at 0s kubectl apply -f harbour.yaml',
      'at 0s kubectl apply -f askers.yaml',
    ],
  },
  again: 'kubectl annotate service ledger seen=yes --overwrite',
};
