// Configures the tests that generate random user actions. Here, one node uses
// the learner's rules, and has a Pod that is ready only while it can reach a
// Service.

import type { UserActions } from '#kit';

export const people: UserActions = {
  fixture: 'trio epoch=2026-12-01T08:00:00Z', namespace: 'default',
  name: 'web-a', until: 30, rest: 20,
  usual: {
    run: '20s',
    steps: [
      'at 0s kubectl apply -f web.yaml', 'at 0s kubectl apply -f agent.yaml',
    ],
  },
  again: 'kubectl annotate service web seen=yes --overwrite',
};
