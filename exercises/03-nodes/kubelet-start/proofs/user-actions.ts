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
      readinessProbe: { httpGet: { path: '/', port: 80 }, periodSeconds: 5 },
    }],
  },
});

export const people: UserActions = {
  fixture: 'solo epoch=2026-12-01T08:00:00Z', namespace: 'default',
  name: 'web', until: 50, rest: 45,
  // Sidecars are not introduced until the kubelet-stop exercise.
  hasSidecars: false,
  usual: {
    run: '30s',
    steps: [
      'at 1s kubectl apply -f web.yaml',
      'at 15s exit app-0 code=1',
    ],
    files: { 'web.yaml': POD },
  },
  again: 'exit app-0 code=1',
};
