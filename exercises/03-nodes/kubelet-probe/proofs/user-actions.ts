// Configures the tests that generate random user actions. Here, the actions
// affect the node that runs the learner's kubelet.

import type { UserActions } from '#kit';

const POD = JSON.stringify({
  apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' },
  spec: {
    containers: [{
      name: 'app-0', image: 'nginx:1.27',
      readinessProbe: { httpGet: { path: '/', port: 80 }, periodSeconds: 5 },
      livenessProbe: { httpGet: { path: '/', port: 80 }, periodSeconds: 5 },
      startupProbe: { httpGet: { path: '/', port: 80 }, periodSeconds: 2 },
    }],
  },
});

export const people: UserActions = {
  fixture: 'solo epoch=2026-12-01T08:00:00Z', namespace: 'default',
  name: 'web', until: 50, rest: 45,
  hasSidecars: false,
  usual: {
    run: '40s',
    steps: [
      'at 1s kubectl apply -f web.yaml',
      'at 20s probe readiness of app-0 fails for 12s',
    ],
    files: { 'web.yaml': POD },
  },
  again: 'probe readiness of app-0 fails for 2s',
};
