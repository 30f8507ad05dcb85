// People's doings in a cluster in which the learner's rules are those of one
// node, where a Pod is ready as long as a Service answers it.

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
