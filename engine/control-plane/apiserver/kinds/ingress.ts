// The Ingress kind: routes external requests to Services. addons/ingress/
// implements it in clusters that enable the add-on.
// Upstream: pkg/registry/networking/ingress, pkg/apis/networking/validation and
// printIngress. The behavior matches upstream's, except that Secret names and
// wildcard hosts are not validated.

import { dnsSubdomain } from '../../../machinery/api/names.ts';
import type {
  HTTPIngressPath, Ingress, IngressBackend, IngressRule,
} from '../../../machinery/api/networkingv1.ts';
import { ingresses } from '../../../machinery/api/resource.ts';
import { OLD_CLASS } from '../../../machinery/contract/ingress-names.ts';
import { age, columns, few, NONE } from '../printing/index.ts';
import type { Place } from '../validation/place.ts';
import { defineKind } from './kind.ts';
import {
  countSpec, firstGeneration, keepSpec, keepStatus,
} from './update-strategy.ts';

const PATH_TYPES = ['Exact', 'ImplementationSpecific', 'Prefix'];

export const ingress = defineKind<Ingress>({
  resource: ingresses,
  prefix: '/registry/ingress/',
  structs: `
Ingress: metadata !ObjectMeta, spec !IngressSpec, status !IngressStatus
IngressSpec: ingressClassName *string, defaultBackend *IngressBackend,
  tls []IngressTLS, rules []IngressRule
IngressTLS: hosts []string, secretName string
IngressRule: host string, ...IngressRuleValue
IngressRuleValue: http *HTTPIngressRuleValue
HTTPIngressRuleValue: paths ![]HTTPIngressPath
HTTPIngressPath: path string, pathType !*PathType, backend !IngressBackend
IngressBackend: service *IngressServiceBackend,
  resource *TypedLocalObjectReference
IngressServiceBackend: name !string, port !ServiceBackendPort
ServiceBackendPort: name string, number int32
IngressStatus: loadBalancer !IngressLoadBalancerStatus
IngressLoadBalancerStatus: ingress []IngressLoadBalancerIngress
IngressLoadBalancerIngress: ip string, hostname string,
  ports []IngressPortStatus
IngressPortStatus: port !int32, protocol !Protocol, error *string
`,
  validation: { body: checkIngress },
  warningsOf: warnOfOldClass,
  printer: {
    columns: columns('Name', 'Class', 'Hosts', 'Address', 'Ports', 'Age'),
    cells: ({ metadata, spec, status }, now) => [
      metadata.name,
      spec.ingressClassName ?? NONE,
      few((spec.rules ?? []).flatMap(({ host }) => (host ? [host] : [])))
        || '*',
      (status.loadBalancer?.ingress ?? [])
        .map(({ ip, hostname }) => ip || hostname).join(','),
      (spec.tls ?? []).length > 0 ? '80, 443' : '80',
      age(metadata.creationTimestamp, now),
    ],
  },
  subresources: ['status'],
  prepareForCreate: (object) =>
    firstGeneration({ ...object, status: { loadBalancer: {} } }),
  prepareForUpdate: (object, old) => countSpec(keepStatus(object, old), old),
  prepareForStatusUpdate: keepSpec,
});

function warnOfOldClass(
  { metadata, spec }: Ingress,
  old: Ingress | undefined,
): readonly string[] {
  const isOld = old === undefined && spec?.ingressClassName === undefined
    && metadata.annotations?.[OLD_CLASS] !== undefined;
  return isOld ? [`annotation "${OLD_CLASS}" is deprecated, please use `
    + "'spec.ingressClassName' instead"] : [];
}

function checkIngress({ spec }: Ingress, root: Place): void {
  const at = root.at('spec');
  const { rules = [], defaultBackend } = spec;
  if (rules.length === 0 && defaultBackend === undefined) {
    at.invalid(rules, 'either `defaultBackend` or `rules` must be specified');
  }
  if (defaultBackend !== undefined) {
    checkBackend(defaultBackend, at.at('defaultBackend'));
  }
  at.at('rules').each(rules, checkRule);
}

function checkRule({ host = '', http }: IngressRule, at: Place): void {
  if (host !== '' && !host.includes('*')) {
    at.at('host').name(host, dnsSubdomain);
  }
  if (http === undefined) return;
  const place = at.at('http').at('paths');
  const { paths = [] }: Partial<typeof http> = http;
  if (paths.length === 0) place.required();
  place.each(paths, checkPath);
}

function checkPath(
  { path = '', pathType, backend }: HTTPIngressPath,
  at: Place,
): void {
  if (pathType === undefined) {
    at.at('pathType').required('pathType must be specified');
  } else {
    at.at('pathType').oneOf(pathType, PATH_TYPES);
    const isLoose = pathType === 'ImplementationSpecific' && path === '';
    if (!path.startsWith('/') && !isLoose) {
      at.at('path').invalid(path, 'must be an absolute path');
    }
  }
  checkBackend(backend, at.at('backend'));
}

function checkBackend({ service, resource }: IngressBackend, at: Place): void {
  if (service === undefined) {
    if (resource !== undefined) return;
    at.required('resource or service backend is required');
    return;
  }
  if (resource !== undefined) {
    at.invalid('', 'cannot set both resource and service backends');
    return;
  }
  const place = at.at('service');
  if (service.name === '') place.at('name').required();
  const { name = '', number = 0 } = service.port ?? {};
  if (name !== '' && number !== 0) {
    place.invalid('', 'cannot set both port name & port number');
  } else if (name === '' && number === 0) {
    place.required('port name or number is required');
  }
}
