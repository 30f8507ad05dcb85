// Installs the cluster DNS add-on once, as `kubeadm init` does. An object that
// is deleted later is not recreated.
// Upstream: cmd/kubeadm/app/phases/addons/dns. This file creates the same
// objects, but omits the fields that have no effect in the simulation.

import type { Process } from '../../kernel/process.ts';
import { isAlreadyExists, isApiError } from '../../machinery/api/errors.ts';
import type { ApiObject, Millis, New } from '../../machinery/api/meta.ts';
import {
  apiVersionOf, clusterrolebindings, clusterroles, configmaps, deployments,
  serviceaccounts, services,
} from '../../machinery/api/resource.ts';
import type { Resource } from '../../machinery/api/resource.ts';
import type { ComponentContext } from '../../machinery/contract/component.ts';
import { CLUSTER_DNS, DNS_PORT } from '../../machinery/dns/message.ts';
import { COREFILE } from './corefile.ts';

const RETRY_MS: Millis = 1_000;
const namespace = 'kube-system';
const labels = { 'k8s-app': 'kube-dns' };
const ROLE = 'system:coredns';
const READS = ['list', 'watch'];

const PORTS = [
  { name: 'dns', port: DNS_PORT, protocol: 'UDP' },
  { name: 'dns-tcp', port: DNS_PORT, protocol: 'TCP' },
  { name: 'metrics', port: 9153, protocol: 'TCP' },
];

const CONTAINER = {
  name: 'coredns', image: 'registry.k8s.io/coredns/coredns:v1.13.1',
  args: ['-conf', '/etc/coredns/Corefile'],
  ports: PORTS.map(({ port, ...rest }) => ({ ...rest, containerPort: port })),
  resources: {
    limits: { memory: '170Mi' }, requests: { cpu: '100m', memory: '70Mi' },
  },
  volumeMounts: [
    { name: 'config-volume', mountPath: '/etc/coredns', readOnly: true },
  ],
  livenessProbe: {
    httpGet: { path: '/health', port: 8080 },
    initialDelaySeconds: 60, timeoutSeconds: 5, failureThreshold: 5,
  },
  readinessProbe: { httpGet: { path: '/ready', port: 8181 } },
};

const POD = {
  priorityClassName: 'system-cluster-critical', serviceAccountName: 'coredns',
  affinity: { podAntiAffinity: {
    preferredDuringSchedulingIgnoredDuringExecution: [{
      weight: 100,
      podAffinityTerm: {
        labelSelector: { matchLabels: labels },
        topologyKey: 'kubernetes.io/hostname',
      },
    }],
  } },
  tolerations: [
    { key: 'CriticalAddonsOnly', operator: 'Exists' },
    { key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' },
  ],
  containers: [CONTAINER],
  // Use the node's resolver, so that CoreDNS does not forward queries to
  // itself.
  dnsPolicy: 'Default',
  volumes: [{ name: 'config-volume', configMap: { name: 'coredns' } }],
};

const OBJECTS: readonly (readonly [Resource, object])[] = [
  [configmaps, {
    metadata: { name: 'coredns', namespace }, data: { Corefile: COREFILE },
  }],
  [clusterroles, {
    metadata: { name: ROLE },
    rules: [{
      apiGroups: [''], verbs: READS,
      resources: ['endpoints', 'services', 'pods', 'namespaces'],
    }, {
      apiGroups: ['discovery.k8s.io'], verbs: READS,
      resources: ['endpointslices'],
    }],
  }],
  [clusterrolebindings, {
    metadata: { name: ROLE },
    roleRef: {
      apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: ROLE,
    },
    subjects: [{ kind: 'ServiceAccount', name: 'coredns', namespace }],
  }],
  [serviceaccounts, { metadata: { name: 'coredns', namespace } }],
  [deployments, {
    metadata: { name: 'coredns', namespace, labels },
    spec: {
      replicas: 2, selector: { matchLabels: labels },
      strategy: { type: 'RollingUpdate', rollingUpdate: { maxUnavailable: 1 } },
      template: { metadata: { labels }, spec: POD },
    },
  }],
  [services, {
    metadata: {
      name: 'kube-dns', namespace,
      labels: {
        ...labels, 'kubernetes.io/cluster-service': 'true',
        'kubernetes.io/name': 'CoreDNS',
      },
    },
    spec: { clusterIP: CLUSTER_DNS, selector: labels, ports: PORTS },
  }],
];

export function kubeadm(ctx: ComponentContext): void {
  ctx.spawn('addon coredns', function* () {
    for (const [resource, fields] of OBJECTS) {
      yield* create(ctx, resource, {
        apiVersion: apiVersionOf(resource), kind: resource.kind, ...fields,
      } as New<ApiObject>);
    }
  });
}

/** Creates an object, retrying until the API server is up and has created the
 *  system namespaces. */
function* create(
  { client, clock }: ComponentContext,
  resource: Resource,
  object: New<ApiObject>,
): Process {
  for (;;) {
    try {
      yield* client.resource(resource).create(object);
      return;
    } catch (error) {
      if (isAlreadyExists(error)) return;
      if (!isApiError(error) || error.reason === 'Invalid') throw error;
    }
    yield* clock.sleep(RETRY_MS);
  }
}
