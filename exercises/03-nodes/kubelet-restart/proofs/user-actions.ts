// Configures the tests that generate random user actions. Here, the actions
// affect the node that runs the learner's kubelet.

import type { UserActions } from '#kit';

const POD = JSON.stringify({
  apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' },
  spec: {
    containers: [{
      name: 'app-0', image: 'busybox:1.36', command: ['sh', '-c', 'exit 1'],
    }],
  },
});

export const people: UserActions = {
  fixture: 'solo epoch=2026-12-01T08:00:00Z', namespace: 'default',
  name: 'web', until: 50, rest: 45,
  hasSidecars: false,
  usual: {
    run: '45s',
    steps: [
      'at 1s kubectl apply -f web.yaml',
      'at 20s kubectl annotate pod web seen=yes --overwrite',
    ],
    files: { 'web.yaml': POD },
  },
  again: 'kubectl annotate pod web seen=yes --overwrite',
};
