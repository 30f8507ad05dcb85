// Configures the tests that generate random user actions. Here, three Raft
// members hold an election with timers, and the winner creates a Pod.

import type { UserActions } from '#kit';

export const people: UserActions = {
  fixture: 'solo epoch=2026-12-01T08:00:00Z', namespace: 'default',
  name: 'counters', until: 10, rest: 10,
  usual: { run: '12s', steps: ['at 0s kubectl create configmap election'] },
  again: 'kubectl annotate configmap election seen=yes --overwrite',
};
