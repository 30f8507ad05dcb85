// The credentials and manifests from which readers compose a request. The
// lesson's scenario must define the matching accounts and quota.

export interface Sender {
  readonly label: string;
  /** The ServiceAccount whose token is sent. */
  readonly account?: string;
  /** An invalid bearer token to send instead of a ServiceAccount's token. */
  readonly madeUp?: string;
}

export interface Manifest {
  readonly label: string;
  /** The API path to POST the manifest to. */
  readonly path: string;
  readonly body: object;
}

export const SENDERS: readonly Sender[] = [
  { label: 'no token' },
  { label: 'a wrong token', madeUp: 'open-sesame' },
  { label: 'the token of viewer', account: 'viewer' },
  { label: 'the token of editor', account: 'editor' },
];

const PODS = '/api/v1/namespaces/default/pods';
const LABELS = { app: 'web' };

function podSpec(cpu: string): object {
  const resources = { requests: { cpu } };
  return { containers: [{ name: 'web', image: 'nginx:1.27', resources }] };
}

function pod(cpu: string): object {
  const metadata = { name: 'web' };
  return { apiVersion: 'v1', kind: 'Pod', metadata, spec: podSpec(cpu) };
}

export const MANIFESTS: readonly Manifest[] = [
  { label: 'a Pod of 1 CPU', path: PODS, body: pod('1') },
  { label: 'a Pod of 8 CPUs', path: PODS, body: pod('8') },
  {
    label: 'a Deployment of −1 Pods',
    path: '/apis/apps/v1/namespaces/default/deployments',
    body: {
      apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'web' },
      spec: {
        replicas: -1, selector: { matchLabels: LABELS },
        template: { metadata: { labels: LABELS }, spec: podSpec('1') },
      },
    },
  },
];
