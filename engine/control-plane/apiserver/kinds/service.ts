// The Service kind: one stable address for a set of Pods.
// Upstream: pkg/registry/core/service, pkg/apis/core/v1/defaults.go and
// printService. The behavior matches that of a single-stack cluster.

import { dnsLabel } from '../../../machinery/api/names.ts';
import { endpoints, services } from '../../../machinery/api/resource.ts';
import { selectorText } from '../../../machinery/api/selectors.ts';
import { isExternallyAccessible }
  from '../../../machinery/api/service-types.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import { change } from '../defaulting/index.ts';
import { age, columns, NONE } from '../printing/index.ts';
import { checkAddressKept, checkService } from '../validation/service.ts';
import { checkServiceStatus } from '../validation/service-external-access.ts';
import { defineKind } from './kind.ts';
import { keepSpec, keepStatus } from './update-strategy.ts';

const CLIENT_IP_SECONDS = 10_800;

export const service = defineKind<v1.Service>({
  resource: services,
  prefix: '/registry/services/specs/',
  structs: `
Service: metadata !ObjectMeta, spec !ServiceSpec, status !ServiceStatus
ServiceSpec: ports []ServicePort@port, selector {}string, clusterIP string,
  clusterIPs []string, type ServiceType, externalIPs []string,
  sessionAffinity ServiceAffinity, loadBalancerIP string,
  loadBalancerSourceRanges []string, externalName string,
  externalTrafficPolicy ServiceExternalTrafficPolicy,
  healthCheckNodePort int32, publishNotReadyAddresses bool,
  sessionAffinityConfig *SessionAffinityConfig, ipFamilies []IPFamily,
  ipFamilyPolicy *IPFamilyPolicy, allocateLoadBalancerNodePorts *bool,
  loadBalancerClass *string,
  internalTrafficPolicy *ServiceInternalTrafficPolicy,
  trafficDistribution *string
ServicePort: name string, protocol Protocol, appProtocol *string, port !int32,
  targetPort !intOrString, nodePort int32
SessionAffinityConfig: clientIP *ClientIPConfig
ClientIPConfig: timeoutSeconds *int32
ServiceStatus: loadBalancer !LoadBalancerStatus, conditions []Condition@type
LoadBalancerStatus: ingress []LoadBalancerIngress
LoadBalancerIngress: ip string, hostname string, ipMode *LoadBalancerIPMode,
  ports []PortStatus
PortStatus: port !int32, protocol !Protocol, error *string
`,
  defaulting: {
    fields: {
      ServiceSpec: serviceDefaults, ServicePort: { protocol: 'TCP' },
      LoadBalancerIngress: ({ ip }: v1.LoadBalancerIngress) =>
        ({ ipMode: ip ? 'VIP' : undefined }),
    },
    finishes: { ServiceSpec: withAffinity, ServicePort: withTargetPort },
  },
  validation: {
    name: dnsLabel, updateFirst: checkAddressKept, body: checkService,
    status: checkServiceStatus,
  },
  warningsOf: warnOfIgnored,
  printer: {
    columns: columns(
      'Name', 'Type', 'Cluster-IP', 'External-IP', 'Port(s)', 'Age',
      'Selector+',
    ),
    cells: ({ metadata, spec, status }, now) => [
      metadata.name,
      spec.type ?? '',
      spec.clusterIPs?.[0] ?? NONE,
      externalIPs(spec, status),
      (spec.ports ?? []).map(portText).join(',') || NONE,
      age(metadata.creationTimestamp, now),
      selectorText({ matchLabels: spec.selector ?? {} }),
    ],
  },
  subresources: ['status'],
  selectableFields: ['spec.clusterIP', 'spec.type'],
  prepareForCreate: (object) => ({ ...object, status: { loadBalancer: {} } }),
  prepareForUpdate: keepBalancer,
  prepareForStatusUpdate: keepSpec,
  hasAddresses: true,
  returnsDeleted: true,
  takesAlong: endpoints,
});

function serviceDefaults(spec: v1.ServiceSpec): Partial<v1.ServiceSpec> {
  const { type = 'ClusterIP', clusterIP } = spec;
  const isBalanced = type === 'LoadBalancer';
  return {
    type,
    clusterIPs: clusterIP === undefined ? undefined : [clusterIP],
    sessionAffinity: 'None',
    externalTrafficPolicy:
      isExternallyAccessible({ ...spec, type }) ? 'Cluster' : undefined,
    internalTrafficPolicy: type === 'ExternalName' ? undefined : 'Cluster',
    allocateLoadBalancerNodePorts: isBalanced ? true : undefined,
  };
}

/** Keeps the old status, but clears status.loadBalancer if the Service is no
 *  longer of type LoadBalancer. */
function keepBalancer(object: v1.Service, old: v1.Service): v1.Service {
  const kept = keepStatus(object, old);
  const isLost = old.spec.type === 'LoadBalancer'
    && object.spec.type !== old.spec.type;
  return isLost
    ? { ...kept, status: { ...kept.status, loadBalancer: {} } } : kept;
}

function withAffinity(spec: v1.ServiceSpec): v1.ServiceSpec {
  if (spec.sessionAffinity === 'None') {
    return change('ServiceSpec', spec, { sessionAffinityConfig: undefined });
  }
  const seconds = spec.sessionAffinityConfig?.clientIP?.timeoutSeconds;
  if (spec.sessionAffinity !== 'ClientIP' || seconds !== undefined) return spec;
  return change('ServiceSpec', spec, {
    sessionAffinityConfig: { clientIP: { timeoutSeconds: CLIENT_IP_SECONDS } },
  });
}

function withTargetPort(filled: v1.ServicePort): v1.ServicePort {
  const { targetPort: target, port } = filled;
  const isSet = target !== undefined && target !== 0 && target !== '';
  return isSet ? filled : change('ServicePort', filled, { targetPort: port });
}

function externalIPs(
  { type, externalIPs: own = [], externalName = '' }: v1.ServiceSpec,
  { loadBalancer: { ingress = [] } = {} }: v1.ServiceStatus = {},
): string {
  if (type === 'ExternalName') return externalName || NONE;
  const given = ingress.flatMap(({ ip, hostname }) => ip || hostname || []);
  const all = [...[...new Set(given)].sort(), ...own];
  if (all.length > 0) return all.join(',');
  return type === 'LoadBalancer' ? '<pending>' : NONE;
}

function portText({ port, nodePort, protocol }: v1.ServicePort): string {
  return `${port}${nodePort ? `:${nodePort}` : ''}/${protocol}`;
}

/** Warns about fields that are deprecated or are ignored for this type of
 *  Service. */
function warnOfIgnored({ spec }: v1.Service): readonly string[] {
  const { type, sessionAffinity = 'None', externalIPs = [] } = spec;
  const isHeadless = type === 'ClusterIP' && spec.clusterIP === 'None';
  const isElsewhere = type === 'ExternalName';
  const ignored = (isSet: boolean, field: string, why: string): string[] =>
    (isSet ? [`spec.${field} is ignored ${why}`] : []);
  return [
    ...isHeadless ? [
      ...ignored(Boolean(spec.loadBalancerIP), 'loadBalancerIP', HEADLESS),
      ...ignored(externalIPs.length > 0, 'externalIPs', HEADLESS),
      ...ignored(sessionAffinity !== 'None', 'SessionAffinity', HEADLESS),
    ] : [],
    ...externalIPs.length > 0 && !isHeadless && !isElsewhere ? [OLD_IPS] : [],
    ...ignored(isElsewhere && externalIPs.length > 0, 'externalIPs',
      'when spec.type is "ExternalName"'),
    ...ignored(!isElsewhere && Boolean(spec.externalName), 'externalName',
      'when spec.type is not "ExternalName"'),
  ];
}

const HEADLESS = 'for headless services';
const OLD_IPS = 'spec.externalIPs is deprecated and may no longer be '
  + 'implemented in some clusters';
