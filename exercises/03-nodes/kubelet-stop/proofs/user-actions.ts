// Configures the tests that generate random user actions. Here, the actions
// affect the node that runs the learner's kubelet.

import type { UserActions } from '#kit';

const POD = JSON.stringify({
  apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' },
  spec: {
    initContainers: [
      { name: 'init-0', image: 'busybox:1.36', command: ['sleep', '2'] },
    ],
    containers: [{
      name: 'app-0', image: 'nginx:1.27',
      lifecycle: { preStop: { exec: { command: ['sleep', '2'] } } },
    }],
  },
});

export const people: UserActions = {
  fixture: 'solo epoch=2026-12-01T08:00:00Z', namespace: 'default',
  name: 'web', until: 50, rest: 45,
  usual: {
    run: '30s',
    steps: [
      'at 1s kubectl apply -f web.yaml',
      'at 15s kubectl delete pod web --wait=false',
    ],
    files: { 'web.yaml': POD },
  },
  again: 'kubectl annotate node node-1 seen=yes --overwrite',
};
