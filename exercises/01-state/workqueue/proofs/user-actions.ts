// Configures the tests that generate random user actions. Here, the cluster's
// ReplicaSet controller uses the learner's queue.

import type { UserActions } from '#kit';

export const people: UserActions = {
  fixture: 'solo epoch=2026-12-01T08:00:00Z', namespace: 'default',
  name: 'counters', until: 20, rest: 20,
  usual: { run: '20s', steps: ['at 0s kubectl apply -f tickets.yaml'] },
  again: 'kubectl annotate deployment tickets seen=yes --overwrite',
};
