// Configures the tests that generate random user actions. Here, the cluster's
// etcd uses the learner's store.

import type { UserActions } from '#kit';

export const people: UserActions = {
  fixture: 'solo epoch=2026-12-01T08:00:00Z', namespace: 'default',
  name: 'web', until: 30, rest: 20,
  usual: { run: '15s', steps: ['at 2s kubectl apply -f ferry.yaml'] },
  again: 'kubectl annotate deployment web seen=yes --overwrite',
};
